format: 1
cluster: { name: C, server_version: "2.15.1", recovery: stand_ins }
defaults: { sync_interval: always, advertise: true }
tls: { cluster: &tls { cert_file: c.pem, key_file: k.pem }, client: *tls }
sites:
  - { name: a, servers: [{ name: a_1, host: a1 }, { name: a_2, host: a2 }] }
  - { name: b, servers: [{ name: b_1, host: b1 }, { name: b_2, host: b2 }] }
accept: [{ code: QM101, reason: two sites of two }]
accounts:
  - { name: SYS, system: true, users: [{ user: sys, password: { env: SYS_PASSWORD } }] }
  - { name: APP }
