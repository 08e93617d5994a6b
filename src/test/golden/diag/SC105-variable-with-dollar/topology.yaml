format: 1
cluster: { name: C, server_version: "2.15.4" }
defaults: { sync_interval: always, extra: { jetstream: { encryption_key: { env: $KEY } } } }
sites: [{ name: main, servers: [{ name: n1 }] }]
accounts:
  - { name: SYS, system: true, users: [{ user: sys, password: { env: $SYS_PASSWORD } }] }
  - { name: APP, users: [{ user: app, password: { env: "${APP_PASSWORD}" } }] }
  - { name: OPS, users: [{ user: ops, password: { env: $ecret } }] }
