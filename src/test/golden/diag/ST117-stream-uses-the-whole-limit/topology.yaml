format: 1
cluster: { name: C, server_version: "2.12.15" }
defaults: { sync_interval: always, advertise: true }
tls: { cluster: &tls { cert_file: c.pem, key_file: k.pem }, client: *tls }
sites:
  - { name: a, servers: [{ name: a_1, host: a1 }] }
  - { name: b, servers: [{ name: b_1, host: b1 }] }
  - { name: c, servers: [{ name: c_1, host: c1 }] }
accounts:
  - { name: SYS, system: true, users: [{ user: sys, password: { env: SYS_PASSWORD } }] }
  - { name: APP, jetstream: { max_file: 3GB, max_memory: 1025MB } }
  - { name: STRICT, jetstream: { max_file: 3GB } }
streams:
  - { name: A, account: APP, replicas: 3, subjects: [a], max_bytes: 1GB }
  - { name: M, account: APP, replicas: 1, subjects: [m], max_bytes: 1GB, storage: memory }
  - { name: B, account: STRICT, replicas: 3, subjects: [b], max_bytes: 1GB, discard: new }
