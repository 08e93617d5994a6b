format: 1
cluster: { name: C, server_version: "2.11.17", domain: hub }
defaults: { sync_interval: always, advertise: true }
tls: { cluster: &tls { cert_file: c.pem, key_file: k.pem }, client: *tls }
sites:
  - { name: a, servers: [{ name: a_1, host: a1, ports: { gateway: 7222, leaf: 7422 } }] }
  - { name: b, servers: [{ name: b_1, host: b1, ports: { gateway: 7222 } }] }
  - { name: c, servers: [{ name: c_1, host: c1, ports: { gateway: 7222 } }] }
accounts:
  - { name: SYS, system: true, users: [{ user: sys, password: { env: SYS_PASSWORD } }] }
  - { name: APP }
gateway:
  clusters: [{ name: APAC, hosts: ["gw.apac.example:7222"] }]
leaf_clusters:
  - name: LEAF
    domain: leaf
    defaults: { sync_interval: always }
    servers: [{ name: l_1, host: l1 }, { name: l_2, host: l2 }, { name: l_3, host: l3 }]
    accounts:
      - { name: SYS, system: true, users: [{ user: sys, password: { env: SYS_PASSWORD } }] }
      - { name: APP }
    remotes: [{ account: APP }]
