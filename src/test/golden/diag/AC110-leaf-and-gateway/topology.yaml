format: 1
cluster: { name: C, server_version: 2.12.15, domain: hub }
defaults: { sync_interval: always, ports: { leaf: 7422, gateway: 7222 }, advertise: true }
tls:
  cluster: { cert_file: c.pem, key_file: k.pem }
  gateway: { cert_file: c.pem, key_file: k.pem }
sites:
  - { name: a, servers: [{ name: a_1, host: a1 }] }
  - { name: b, servers: [{ name: b_1, host: b1 }] }
  - { name: c, servers: [{ name: c_1, host: c1 }] }
gateway: { clusters: [{ name: WEST, hosts: ["w1:7222"] }] }
accounts:
  - { name: APP, users: [{ user: app, password: { env: APP_PASSWORD } }] }
accept:
  - { code: AC101, reason: an example }
  - { code: NW108, reason: an example }
  - { code: QM107, reason: an example }
