format: 1
cluster:
  name: C
  server_version: 2.15.4
  mirroring: { primary: east, authorization: { user: link, password: { env: LINK_PASSWORD } } }
defaults: { sync_interval: always, advertise: true }
tls:
  client: &tls { cert_file: c.pem, key_file: k.pem, ca_file: ca.pem }
  cluster: *tls
sites:
  - name: east
    servers:
      - { name: e1, host: e1 }
      - { name: e2, host: e2 }
      - { name: e3, host: e3 }
  - name: west
    servers:
      - { name: w1, host: w1 }
      - { name: w2, host: w2 }
      - { name: w3, host: w3 }
accounts:
  - { name: SYS, system: true, users: [{ user: sys, password: { env: SYS_PASSWORD } }] }
  - { name: APP, users: [{ user: app, password: { env: APP_PASSWORD } }] }
streams:
  - { name: ORDERS, account: APP, retention: interest, max_msgs: 100 }
