kind: System
name: load balancer
crews: {ops: 1}            # people who repair, first come, first served
components:
  - name: lb
    count: 2
    needs: 1               # default: all
    failure: 90d           # the mean of an exponential distribution
    repair: 4h
    crew: ops              # without a crew, every repair starts at once
  - name: db
    count: 3
    failure: 1y
    repair: 30m
up: {all: [lb, {atLeast: 2, of: [db]}]}   # gates: all, any, atLeast
