format: 1
cluster: { name: C, server_version: "2.12.15" }
defaults: { sync_interval: always, advertise: true }
tls: { cluster: &tls { cert_file: c.pem, key_file: k.pem }, client: *tls }
sites:
  - { name: a, servers: [{ name: a_1, host: a1 }] }
  - { name: b, servers: [{ name: b_1, host: b1 }] }
  - { name: c, servers: [{ name: c_1, host: c1 }] }
accounts:
  - { name: SYS, system: true, users: [{ user: sys, password: { env: SYS_PASSWORD } }] }
  - { name: APP }
streams:
  - { name: S1, account: APP, subjects: ["s1.>"], replicas: 3, max_age: 1h, duplicate_window: 1h30m }
  - { name: S2, account: APP, subjects: ["s2.>"], replicas: 3, max_age: 90s, duplicate_window: 1m30.5s }
  - { name: S3, account: APP, subjects: ["s3.>"], replicas: 3, max_age: 1d, duplicate_window: 24h }
  - { name: S4, account: APP, subjects: ["s4.>"], replicas: 3, max_age: 0s, duplicate_window: 24h }
