format: 1
cluster:
  name: C
  server_version: 2.15.4
defaults: { sync_interval: always, advertise: true }
tls:
  client: &tls { cert_file: c.pem, key_file: k.pem, ca_file: ca.pem }
  cluster: *tls
sites:
  - name: east
    servers:
      - { name: e1, host: e1 }
  - name: west
    servers:
      - { name: w1, host: w1 }
  - name: north
    servers:
      - { name: n1, host: n1 }
accounts:
  - { name: SYS, system: true, users: [{ user: sys, password: { env: SYS_PASSWORD } }] }
  - { name: APP, users: [{ user: app, password: { env: APP_PASSWORD } }] }
streams:
  - { name: ORDERS, account: APP, replicas: 3, mirroring: false }
