format: 1
cluster: { name: C, server_version: "2.10.7" }
defaults: { sync_interval: always, advertise: true }
tls: { cluster: &tls { cert_file: c.pem, key_file: k.pem }, client: *tls }
sites:
  - { name: a, servers: [{ name: a_1, host: a1 }] }
  - { name: b, servers: [{ name: b_1, host: b1 }] }
  - { name: c, servers: [{ name: c_1, host: c1 }] }
accounts:
  - { name: SYS, system: true, users: [{ user: sys, password: { env: SYS_PASSWORD } }] }
  - { name: APP, users: [{ nkey: UAU6DH7VELFBLANAQK2YT2NBGAN3RKIX4F2HWYUEGUILQIMJCRAXJIHD }] }
no_auth_user: UAU6DH7VELFBLANAQK2YT2NBGAN3RKIX4F2HWYUEGUILQIMJCRAXJIHD
accept: [{ code: AC106, reason: "Not what is shown here." }]
