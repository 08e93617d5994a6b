# What stretchc needs for `lifecycle.kind: kubernetes`. Apply this file in the namespace of each site.
# Whoever has this role can read the Secrets of that namespace, so give NATS a namespace of its own.
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: { name: stretchc }
rules:
  # The configurations of the servers, and the variables and files with which they are tested
  - { apiGroups: [""], resources: [secrets], verbs: [get, create, update] }
  # Restarts, annotations that refresh mounted files, and the check of a new image
  - { apiGroups: [""], resources: [pods], verbs: [get, patch, delete, create] }
  - { apiGroups: [""], resources: [pods/exec, pods/portforward], verbs: [get, create] }
  - { apiGroups: [""], resources: [pods/log], verbs: [get] }
  # Standby servers. The chart's own objects are only read.
  - { apiGroups: [apps], resources: [statefulsets], verbs: [get, create, patch, delete] }
  - { apiGroups: [""], resources: [services], verbs: [create, patch, delete] }
  # The lock for plans that begin while no server runs
  - { apiGroups: [coordination.k8s.io], resources: [leases], verbs: [get, create, update, delete] }
---
# Bind this one only in clusters that have NACK.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata: { name: stretchc-nack }
rules:
  - { apiGroups: [jetstream.nats.io], resources: [streams, keyvalues, objectstores], verbs: [list] }
  - { apiGroups: [apps], resources: [deployments], verbs: [list] }
