format: 1
cluster: { name: world, server_version: 2.12.15 }
defaults:
  store_dir: "/var/lib/nats/{server}"
gateway:
  authorization: { user: linker, password: { env: LINK_PASSWORD }, timeout: 3 }
  clusters:
    - { name: partner, hosts: ["gw.partner.example:7222"], listed_by: [amber] }
sites:
  - name: east
    cluster: amber
    servers:
      - { name: ea, host: ea.example }
      - { name: eb, host: eb.example }
      - { name: ec, host: ec.example, cluster: cobalt }
    arbiters:
      - { name: ex, host: ex.example, cluster: amber }
  - name: west
    cluster: indigo
    servers:
      - { name: wa, host: wa.example }
      - { name: wb, host: wb.example }
placements:
  - { name: near, cluster: amber }
accounts:
  - name: SYS
    system: true
    users: [{ user: admin, password: { env: ADMIN_PASSWORD } }]
  - name: APP
    users: [{ user: app, password: { env: APP_PASSWORD } }]
streams:
  - { name: ORDERS, account: APP, subjects: ["orders.>"], replicas: 2, placement: near, renamed_from: SALES }
