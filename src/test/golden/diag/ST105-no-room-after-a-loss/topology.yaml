format: 1
cluster: { name: C, server_version: "2.12.15", unique_tag: "unique:" }
defaults: { sync_interval: always, limits: { max_file_store: 1GB }, advertise: true }
tls: { cluster: &tls { cert_file: c.pem, key_file: k.pem }, client: *tls }
sites:
  - { name: a, servers: [{ name: a_1, host: a1 }, { name: a_2, host: a2 }] }
  - { name: b, servers: [{ name: b_1, host: b1 }, { name: b_2, host: b2 }] }
  - { name: c, servers: [{ name: c_1, host: c1, limits: { max_file_store: 2GB } }] }
accounts:
  - { name: SYS, system: true, users: [{ user: sys, password: { env: SYS_PASSWORD } }] }
  - { name: APP }
streams:
  - { name: A, account: APP, replicas: 3, subjects: [a], max_bytes: 600MB }
  - { name: B, account: APP, replicas: 3, subjects: [b], max_bytes: 300MB }
  - { name: D, account: APP, replicas: 3, subjects: [d], max_bytes: 300MB }
  - { name: U, account: APP, replicas: 3, subjects: [u] }
