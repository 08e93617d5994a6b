format: 1
cluster: { name: C, server_version: "2.11.17" }
defaults: { sync_interval: always, advertise: true }
tls: { cluster: &tls { cert_file: c.pem, key_file: k.pem }, client: *tls, gateway: *tls }
sites:
  - { name: a, servers: [{ name: a_1, host: a1, ports: { gateway: 7222 } }, { name: a_2, host: a2, ports: { gateway: 7222 } }] }
  - { name: b, servers: [{ name: b_1, host: b1, jetstream: false, ports: { gateway: 7222 } }, { name: b_2, host: b2, jetstream: false, ports: { gateway: 7222 } }] }
  - { name: c, servers: [{ name: c_1, host: c1, jetstream: false, ports: { gateway: 7222 } }] }
gateway: { clusters: [{ name: OTHER, hosts: ["o1:7222"] }] }
accounts:
  - { name: SYS, system: true, users: [{ user: sys, password: { env: SYS_PASSWORD } }] }
  - { name: APP }
