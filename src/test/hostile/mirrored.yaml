# Mirrored clusters, whose settings cannot be combined with those of the other files.
format: 1
cluster:
  name: SHOP
  server_version: 2.15.4
  mirroring:
    primary: east
    authorization: { user: bridge, password: { env: BRIDGE_SECRET } }
    move_clients: [./update-dns]
sites:
  - { name: east, servers: [{ name: e1, host: e1.example }] }
  - { name: west, servers: [{ name: w1, host: w1.example }] }
accounts:
  - { name: SYS, system: true, users: [{ user: admin, password: { env: ADMIN_PASSWORD } }] }
  - { name: APP, mirroring: true }
streams:
  - { name: JOBS, account: APP, mirroring: false }
