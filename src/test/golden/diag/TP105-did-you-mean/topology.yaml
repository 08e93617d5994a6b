format: 1
cluster: { name: C, server_version: "2.12.15" }
defaults: { sync_interval: always, advertise: true }
tls: { cluster: &tls { cert_file: c.pem, key_file: k.pem }, client: *tls }
sites:
  - { name: a, servers: [{ name: a_1, host: a1, tags: [t] }] }
  - { name: b, servers: [{ name: b_1, host: b1, tags: [t] }], stand_ins: [{ for: a1, host: b2 }] }
  - { name: c, servers: [{ name: c_1, host: c1, tags: [t] }] }
accounts:
  - { name: SYS, system: true, users: [{ user: sys, password: { env: SYS_PASSWORD } }] }
  - { name: APP }
placements:
  - { name: everywhere, tags: [t], fallbacks: [everywere2] }
streams:
  - { name: S, account: AP, replicas: 3, placement: evrywhere }
no_auth_user: syss
