# Two mirrored clusters, each a release of the official Helm chart. See mirrored-clusters/deployment.md.
format: 1

cluster:
  name: PROD
  server_version: "2.15.4"
  mirroring:
    primary: east
    authorization: { user: link, password: { env: LINK_PASSWORD } }

defaults:
  advertise: true # by name, because the address of a pod changes
  sync_interval: always
  limits: { max_connections: 10000 }

tls: # The link between the sites uses the certificate of the routes.
  cluster: { cert_file: /etc/stretchc/tls.crt, key_file: /etc/stretchc/tls.key, ca_file: /etc/stretchc/ca.crt }

sites:
  - name: east
    servers: [{ name: east-0 }, { name: east-1 }, { name: east-2 }]
  - name: west
    servers: [{ name: west-0 }, { name: west-1 }, { name: west-2 }]

accounts:
  - name: SYS
    system: true
    users: [{ user: admin, password: { env: NATS_ADMIN_PASSWORD } }]
  - name: APP
    users: [{ user: app, password: { env: NATS_APP_PASSWORD } }]

streams:
  - { name: ORDERS, account: APP, subjects: ["orders.>"], replicas: 3 }

lifecycle:
  kind: kubernetes
  sites:
    east: { context: east, namespace: nats-east }
    west: { context: west, namespace: nats-west }
