format: 1
cluster: { name: WORLD, server_version: "2.15.4" }
defaults: { sync_interval: always, advertise: true }
sites:
  - { name: a, servers: [{ name: e1, host: e1, cluster: EAST }, { name: w1, host: w1, cluster: WEST }] }
  - { name: b, servers: [{ name: e2, host: e2, cluster: EAST }, { name: w2, host: w2, cluster: WEST }] }
  - { name: c, servers: [{ name: e3, host: e3, cluster: EAST }, { name: w3, host: w3, cluster: WEST }] }
tls:
  cluster: &tls { cert_file: s.crt, key_file: s.key, ca_file: ca.crt }
  gateway: *tls
  client: *tls
accounts:
  - { name: SYS, system: true, users: [{ user: sys, password: { env: SYS_PASSWORD } }] }
  - { name: APP }
