# A super-cluster of three releases of the official Helm chart. See super-clusters/deployment.md.
format: 1

cluster:
  name: WORLD
  server_version: "2.15.4"
  routes:
    authorization: { user: route, password: { env: ROUTE_PASSWORD } }

gateway:
  authorization: { user: gateway, password: { env: GATEWAY_PASSWORD } }

defaults:
  advertise: true # by name, because the address of a pod changes
  sync_interval: always
  limits: { max_connections: 10000 }

tls:
  cluster: { cert_file: /etc/stretchc/tls.crt, key_file: /etc/stretchc/tls.key, ca_file: /etc/stretchc/ca.crt }
  gateway: { cert_file: /etc/stretchc/tls.crt, key_file: /etc/stretchc/tls.key, ca_file: /etc/stretchc/ca.crt }

sites:
  - name: east
    cluster: EAST
    servers: [{ name: east-0 }, { name: east-1 }, { name: east-2 }]
  - name: west
    cluster: WEST
    servers: [{ name: west-0 }, { name: west-1 }, { name: west-2 }]
  - name: south
    cluster: SOUTH
    servers: [{ name: south-0 }, { name: south-1 }, { name: south-2 }]

placements:
  - { name: home, cluster: EAST }

accounts:
  - name: SYS
    system: true
    users: [{ user: admin, password: { env: NATS_ADMIN_PASSWORD } }]
  - name: APP
    users: [{ user: app, password: { env: NATS_APP_PASSWORD } }]

streams:
  - { name: ORDERS, account: APP, subjects: ["orders.>"], replicas: 3, placement: home }

lifecycle:
  kind: kubernetes
  sites:
    east: { context: east, namespace: nats-east }
    west: { context: west, namespace: nats-west }
    south: { context: south, namespace: nats-south }
