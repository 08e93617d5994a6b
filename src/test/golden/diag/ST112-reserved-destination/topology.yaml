format: 1
cluster: { name: C, server_version: "2.15.3" }
defaults: { sync_interval: always, advertise: true }
tls: { cluster: &tls { cert_file: c.pem, key_file: k.pem }, client: *tls }
sites:
  - { name: a, servers: [{ name: a_1, host: a1 }] }
  - { name: b, servers: [{ name: b_1, host: b1 }] }
  - { name: c, servers: [{ name: c_1, host: c1 }] }
accounts:
  - { name: SYS, system: true, users: [{ user: sys, password: { env: SYS_PASSWORD } }] }
  - { name: APP }
streams:
  - name: ORDERS
    account: APP
    replicas: 3
    republish: { src: ">", dest: "$JS.hub.API.>" }
    consumers:
      - { name: reserved, deliver_subject: $JS.API.x }
      - { name: allowed, deliver_subject: $JS.APIS.x }
