#!/bin/bash
# A sweep as a Slurm array. Submit this file twice, from a folder that all nodes share and
# that has vcluster.yaml: as an array it computes, and as a single job it merges.
#
#   array=$(sbatch --parsable --array=0-3 sweep-slurm.sh)
#   sbatch --dependency="afterany:$array" sweep-slurm.sh
#
# With "afterany" the merge also runs when a task has failed, and computes its share.
#SBATCH --job-name=nines-sweep
#SBATCH --cpus-per-task=2
#SBATCH --time=1:00:00
#SBATCH --requeue

sweep=(nines sweep vcluster.yaml "replicas=1,3,5" "zones=2,3" "lease=30,60"
    --jobs "${SLURM_CPUS_PER_TASK:-1}")

if [ -n "${SLURM_ARRAY_TASK_ID:-}" ]; then
    exec "${sweep[@]}" --shard auto --store 'shard-{shard}.db'
fi
exec "${sweep[@]}" --merge 'shard-*.db' --export csv=result.csv
