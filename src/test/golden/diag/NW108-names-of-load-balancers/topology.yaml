format: 1
cluster: { name: WORLD, server_version: "2.10.27" }
defaults: { sync_interval: always, advertise: true }
sites:
  - { name: east, cluster: EAST, servers: [{ name: e1, host: e1 }, { name: e2, host: e2 }, { name: e3, host: e3 }] }
  - { name: west, cluster: WEST, servers: [{ name: w1, host: w1 }, { name: w2, host: w2 }, { name: w3, host: w3 }] }
  - { name: south, cluster: SOUTH, servers: [{ name: s1, host: s1 }, { name: s2, host: s2 }, { name: s3, host: s3 }] }
tls:
  cluster: &tls { cert_file: s.crt, key_file: s.key, ca_file: ca.crt }
  gateway: *tls
  client: *tls
accounts:
  - { name: SYS, system: true, users: [{ user: sys, password: { env: SYS_PASSWORD } }] }
  - { name: APP }
gateway:
  clusters:
    - { name: EAST, hosts: ["east:7222"] }
    - { name: WEST, hosts: ["west:7222"] }
    - { name: SOUTH, hosts: ["south:7222"] }
