format: 1
cluster: { name: C, server_version: "2.12.15" }
defaults: { sync_interval: always, advertise: true }
tls: { cluster: &tls { cert_file: c.pem, key_file: k.pem }, client: *tls }
sites:
  - { name: a, servers: [{ name: a_1, host: a1 }], arbiters: [{ name: a_2, host: a2 }] }
accounts:
  - { name: SYS, system: true, users: [{ user: sys, password: { env: SYS_PASSWORD } }] }
  - { name: APP }
