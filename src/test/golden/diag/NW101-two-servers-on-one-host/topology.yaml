format: 1
cluster: { name: C, server_version: "2.12.15" }
defaults: { sync_interval: always, advertise: true }
tls: { cluster: &tls { cert_file: c.pem, key_file: k.pem }, client: *tls }
sites:
  - { name: a, servers: [{ name: a_1, host: h1.example }] }
  - { name: b, servers: [{ name: b_1, host: H1.example, ports: { cluster: 6333 } }] }
  - { name: c, servers: [{ name: c_1, host: h2.example, ports: { client: 4222, monitor: 4222 } }] }
accounts:
  - { name: SYS, system: true, users: [{ user: sys, password: { env: SYS_PASSWORD } }] }
  - { name: APP }
