format: 1
cluster: { name: C, server_version: 2.12.15 }
defaults: { sync_interval: always, advertise: true }
tls: { cluster: &tls { cert_file: c.pem, key_file: k.pem }, client: *tls }
sites:
  - { name: a, servers: [{ name: a_1, ports: { client: 4221, cluster: 6221 } }] }
  - { name: b, servers: [{ name: b_1, ports: { client: 4222, cluster: 6222 } }] }
  - { name: c, servers: [{ name: c_1, ports: { client: 4223, cluster: 6223 } }] }
accounts:
  - { name: SYS, system: true, users: [{ user: sys, password: { env: SYS_PASSWORD } }] }
