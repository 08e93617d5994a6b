# Two releases of the official Helm chart. See kubernetes.md.
format: 1

cluster: { name: PROD, server_version: "2.12.15", unique_tag: "unique:" }

defaults:
  advertise: true # by name, because the address of a pod changes
  sync_interval: always
  limits: { max_connections: 10000 }

tls: # Only a server with a certificate of this authority can join the cluster.
  cluster: { cert_file: /etc/stretchc/tls.crt, key_file: /etc/stretchc/tls.key, ca_file: /etc/stretchc/ca.crt }

sites:
  - name: east
    dc: "1"
    preferred_leader: true
    servers: # named like their pods, so the release is `east`
      - { name: east-0, tags: ["ha:1"] }
      - { name: east-1, tags: ["ha:1"] }
      - { name: east-2, tags: ["ha:2"] }
    stand_ins: [{ for: west-0 }, { for: west-1 }, { for: west-2 }]
    replacements: 1
  - name: west
    dc: "2"
    servers:
      - { name: west-0, tags: ["ha:1"] }
      - { name: west-1, tags: ["ha:2"] }
      - { name: west-2, tags: ["ha:2"] }
    stand_ins: [{ for: east-0 }, { for: east-1 }, { for: east-2 }]
    replacements: 1

placements:
  - { name: ha1, tags: ["ha:1"], preferred_site: east }

accounts:
  - name: SYS
    system: true
    users: [{ user: admin, password: { env: NATS_ADMIN_PASSWORD } }]
  - name: APP
    users: [{ user: app, password: { env: NATS_APP_PASSWORD } }]

streams:
  - { name: ORDERS, account: APP, subjects: ["orders.>"], replicas: 3, placement: ha1 }

lifecycle:
  kind: kubernetes
  sites:
    east: { context: east, namespace: nats-east }
    west: { context: west, namespace: nats-west }
