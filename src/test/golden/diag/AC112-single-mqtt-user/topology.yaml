format: 1
cluster: { name: C, server_version: 2.12.15 }
defaults:
  sync_interval: always
  ports: { mqtt: 1883 }
  extra: { mqtt: { authorization: { username: sensor, password: { env: SENSOR_PASSWORD } } } }
tls: { cluster: &tls { cert_file: c.pem, key_file: k.pem }, client: *tls }
sites:
  - { name: a, servers: [{ name: a_1, host: a1 }] }
  - { name: b, servers: [{ name: b_1, host: b1 }] }
  - { name: c, servers: [{ name: c_1, host: c1 }] }
accounts:
  - { name: SYS, system: true, users: [{ user: admin, password: { env: ADMIN_PASSWORD } }] }
