apiVersion: v1
kind: List
items:
  - apiVersion: v1
    kind: Secret
    metadata: {name: vc-config-red}
    data: {config.yaml: e30K}
  - apiVersion: v1
    kind: Secret
    metadata: {name: vc-config-blue}
    data:
      config.yaml: Y29udHJvbFBsYW5lOiB7YmFja2luZ1N0b3JlOiB7ZXRjZDoge2VtYmVkZGVkOiB7ZW5hYmxlZDogdHJ1ZX19fSwgc3RhdGVmdWxTZXQ6IHtoaWdoQXZhaWxhYmlsaXR5OiB7cmVwbGljYXM6IDV9fX0K
