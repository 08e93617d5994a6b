# What accounts.yaml cannot have: lists of certificates, and credentials for routes.
format: 1
cluster:
  name: BACKBONE
  domain: hub
  server_version: "2.14.5"
  routes: &routes { authorization: { user: courier, password: { env: ROUTE_PASSWORD }, timeout: 3 } }
defaults: { sync_interval: always, ports: { leaf: 7422, gateway: 7222, websocket: 8080 } }
sites:
  - { name: us, servers: [{ name: us_1, host: 10.1.0.1 }, { name: us_2, host: 10.1.0.2 }] }
tls: &tls
  client: &block { certs: [{ cert_file: tls/first.pem, key_file: tls/first.key }] }
  cluster: *block
  leaf: *block
  gateway: *block
  websocket: *block
gateway: { clusters: [{ name: FARAWAY, hosts: ["gw.far.example:7222"], tls: *block }] }
leaf_clusters:
  - name: LEAF
    domain: bush
    routes: *routes
    servers: [{ name: leaf_1, host: 10.4.0.1 }, { name: leaf_2, host: 10.4.0.2 }]
    tls: *tls
accounts: [{ name: SYS, system: true }]
