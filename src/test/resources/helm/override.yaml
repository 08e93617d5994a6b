config:
  cluster: { replicas: 2, noAdvertise: no }
  jetstream: { memoryStore: { maxSize: null }, patch: [{ op: add, path: /domain, value: hub }] }
  leafnodes: { enabled: null }
  merge: { server_tags: [c, d] }
  patch:
    - { op: remove, path: /pid_file }
    - { op: add, path: /server_tags/0, value: first }
    - { op: remove, path: /server_tags/1 }
    - { op: copy, from: /ping_max, path: /max_subscriptions }
    - { op: move, from: /debug, path: /trace }
