format: 1
cluster: { name: C, server_version: "2.12.15" }
defaults: { sync_interval: always, advertise: true }
tls: { cluster: &tls { cert_file: c.pem, key_file: k.pem }, client: *tls }
sites:
  - { name: a, dc: DC1, servers: [{ name: a_1, host: a1, tags: [SSD] }] }
  - { name: b, servers: [{ name: b_1, host: b1, tags: [ssd] }] }
  - { name: c, servers: [{ name: c_1, host: c1, tags: [" ssd"] }] }
accounts:
  - { name: SYS, system: true, users: [{ user: sys, password: { env: SYS_PASSWORD } }] }
  - { name: APP }
placements:
  - { name: fast, tags: [Ssd] }
streams:
  - { name: S, account: APP, replicas: 3, placement: fast }
