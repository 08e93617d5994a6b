format: 1
cluster: { name: C, server_version: 2.10.20 }
defaults: { sync_interval: always, advertise: true }
tls:
  client: { cert_file: c.pem, key_file: k.pem, extra: { cipher_suite: [TLS_AES_128_GCM_SHA256] } }
  cluster: { cert_file: c.pem, key_file: k.pem, extra: { min_version: "1.3" } }
sites:
  - { name: a, servers: [{ name: a_1, host: a1 }] }
  - { name: b, servers: [{ name: b_1, host: b1 }] }
  - { name: c, servers: [{ name: c_1, host: c1 }] }
accounts:
  - { name: SYS, system: true, users: [{ user: sys, password: { env: SYS_PASSWORD } }] }
