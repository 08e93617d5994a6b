format: 1
cluster: { name: C, server_version: "2.12.15" }
defaults: { sync_interval: always, extra: { jetstream: { meta_compact: 10000 } } }
sites:
  - { name: a, servers: [{ name: a_1, host: a1 }, { name: a_2, host: a2 }] }
  - { name: b, servers: [{ name: b_1, host: b1 }] }
accounts:
  - { name: SYS, system: true, users: [{ user: sys, password: { env: SYS_PASSWORD } }] }
  - { name: APP }
