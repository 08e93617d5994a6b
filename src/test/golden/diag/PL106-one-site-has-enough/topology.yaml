format: 1
cluster: { name: C, server_version: "2.15.1" }
defaults: { sync_interval: always, advertise: true }
tls: { cluster: &tls { cert_file: c.pem, key_file: k.pem }, client: *tls }
sites:
  - name: a
    servers:
      - { name: a_1, host: a1, tags: [x] }
      - { name: a_2, host: a2, tags: [x] }
      - { name: a_3, host: a3, tags: [x] }
  - { name: b, servers: [{ name: b_1, host: b1, tags: [x] }] }
  - { name: c, servers: [{ name: c_1, host: c1, tags: [x] }] }
accounts:
  - { name: SYS, system: true, users: [{ user: sys, password: { env: SYS_PASSWORD } }] }
  - { name: APP }
placements:
  - { name: p, tags: [x] }
streams:
  - { name: S, account: APP, replicas: 3, placement: p }
  - { name: T, account: APP, replicas: 3 }
