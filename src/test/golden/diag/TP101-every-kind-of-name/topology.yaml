format: 1
cluster: { name: C, server_version: "2.12.15" }
defaults: { sync_interval: always, advertise: true }
tls: { cluster: &tls { cert_file: c.pem, key_file: k.pem }, client: *tls }
sites:
  - { name: a, servers: [{ name: a_1, host: a1, tags: [t] }] }
  - { name: b, servers: [{ name: b_1, host: b1, tags: [t] }] }
  - { name: a, servers: [{ name: c_1, host: c1, tags: [t] }] }
accounts:
  - { name: SYS, system: true, users: [{ user: sys, password: { env: P }, context: { name: c } }] }
  - { name: SYS, users: [{ user: sys, password: { env: P }, context: { name: c } }] }
placements:
  - { name: p, tags: [t] }
  - { name: p, tags: [t] }
streams:
  - { name: S, account: SYS, replicas: 3, subjects: [s] }
  - { name: S, account: SYS, replicas: 3, subjects: [t] }
