format: 1
cluster: { name: C, server_version: "2.12.15", domain: hub }
defaults: { sync_interval: always, advertise: true }
tls: &tls
  cluster: { cert_file: c.pem, key_file: k.pem }
sites:
  - { name: a, servers: [{ name: a_1, host: a1, ports: { leaf: 7422 } }] }
  - { name: b, servers: [{ name: b_1, host: b1 }] }
  - { name: c, servers: [{ name: c_1, host: c1 }] }
accounts: &accounts
  - { name: SYS, system: true, users: [{ user: sys, password: { env: SYS_PASSWORD } }] }
  - { name: APP }
leaf_clusters:
  - name: LEAF
    domain: leaf
    defaults: { sync_interval: always }
    servers: [{ name: l_1, host: l1 }, { name: l_2, host: l2 }, { name: l_3, host: l3 }]
    accounts: *accounts
    tls: *tls
    remotes:
      - { account: APP, nkey_file: leaf-nkey.conf, tls: true }
