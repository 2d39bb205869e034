# SPDX-License-Identifier: GPL-3.0-or-later
apiVersion: nines/v1
kind: Product
name: vault-file
title: a single Vault without auto-unseal
priority: -1
recognise:
  images: [vault, vault-enterprise, openbao]
  marks: [storage "file", storage "postgresql", storage "mysql", storage "s3", storage "gcs",
          storage "azure", storage "dynamodb"]
  unless: [" seal ", "seal={", VAULT_SEAL_TYPE=]
behaviour: replicas
traits: [holdsState, singleton]
start: [5m, 1h]
remedy: 3 Vault pods with Raft storage and auto-unseal
source: developer.hashicorp.com/vault/docs/concepts/seal
