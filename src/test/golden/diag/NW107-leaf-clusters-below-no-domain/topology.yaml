format: 1
cluster: { name: C, server_version: "2.12.15" }
defaults: { sync_interval: always, advertise: true }
tls: &tls
  cluster: { cert_file: c.pem, key_file: k.pem }
  leaf: { cert_file: c.pem, key_file: k.pem }
sites:
  - { name: a, servers: [{ name: a_1, host: a1, ports: { leaf: 7422 } }] }
  - { name: b, servers: [{ name: b_1, host: b1 }] }
  - { name: c, servers: [{ name: c_1, host: c1 }] }
accounts:
  - { name: SYS, system: true, users: [{ user: sys, password: { env: SYS_PASSWORD } }] }
  - { name: APP, users: [{ nkey: UAU6DH7VELFBLANAQK2YT2NBGAN3RKIX4F2HWYUEGUILQIMJCRAXJIHD }] }
leaf_clusters:
  - &leaf
    name: LEAF
    domain: leaf
    defaults: { sync_interval: always }
    servers: [{ name: l_1, host: l1 }, { name: l_2, host: l2 }, { name: l_3, host: l3 }]
    accounts:
      - { name: SYS, system: true, users: [{ user: sys, password: { env: SYS_PASSWORD } }] }
      - { name: APP }
    tls: *tls
    remotes: [{ account: APP, tls: true, nkey_file: leaf.conf }]
  - <<: *leaf
    name: RELAY
    domain: relay
    defaults: { jetstream: false }
    servers: [{ name: r_1, host: r1 }, { name: r_2, host: r2 }, { name: r_3, host: r3 }]
