format: 1
cluster: { name: C, server_version: "2.12.15" }
defaults: { sync_interval: always, advertise: true }
tls: { cluster: &tls { cert_file: c.pem, key_file: k.pem, ca_file: ca.pem }, client: *tls }
sites:
  - { name: a, servers: [{ name: a_1, host: a1 }] }
  - { name: b, servers: [{ name: b_1, host: b1 }] }
  - { name: c, servers: [{ name: c_1, host: c1 }] }
accounts:
  - { name: SYS, system: true, users: [{ user: sys, password: { env: SYS_PASSWORD } }] }
  - { name: SHOP, exports: [{ service: $JS.API.> }] }
  - { name: APP, imports: [{ service: $JS.API.>, account: SHOP, to: shop.> }] }
streams:
  - { name: COPY, mirror: { name: S, external: { api: shop, deliver: feed } }, account: APP, replicas: 3 }
  - { name: ALL, sources: [{ name: S, external: { api: store, deliver: feed } }], account: APP, replicas: 3 }
