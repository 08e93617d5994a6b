format: 1
cluster: { name: C, server_version: "2.12.15", domain: hub }
defaults: { sync_interval: always, advertise: true }
tls: { cluster: &tls { cert_file: c.pem, key_file: k.pem }, client: *tls }
sites:
  - { name: a, servers: [{ name: a_1, host: a1, ports: { leaf: 7422 } }] }
  - { name: b, servers: [{ name: b_1, host: b1 }] }
  - { name: c, servers: [{ name: c_1, host: c1 }] }
accounts:
  - { name: SYS, system: true, users: [{ user: sys, password: { env: SYS_PASSWORD } }] }
  - name: APP
    users:
      - user: guest
        password: { bcrypt: "$2a$11$VwSvI3OVCLTgvKGWYc5pEuDuOSPnAjdI5OgVKnoSQHqzHFDz1dSPu" }
      - nkey: UAU6DH7VELFBLANAQK2YT2NBGAN3RKIX4F2HWYUEGUILQIMJCRAXJIHD
no_auth_user: guest
leaf_clusters:
  - name: LEAF
    domain: leaf
    defaults: { sync_interval: always }
    servers: [{ name: l_1, host: l1 }, { name: l_2, host: l2 }, { name: l_3, host: l3 }]
    accounts:
      - { name: SYS, system: true, users: [{ user: sys, password: { env: SYS_PASSWORD } }] }
      - name: APP
        users:
          - user: guest
            password: { bcrypt: "$2a$11$VwSvI3OVCLTgvKGWYc5pEuDuOSPnAjdI5OgVKnoSQHqzHFDz1dSPu" }
    no_auth_user: guest
    remotes: [{ account: APP, nkey_file: leaf.conf }]
accept: [{ code: NW201, reason: "Not what is shown here." }]
