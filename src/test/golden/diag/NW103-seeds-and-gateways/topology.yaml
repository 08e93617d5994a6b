format: 1
cluster: { name: C, server_version: "2.11.17", routes: { mode: seeds, seeds_per_site: 2 } }
defaults: { sync_interval: always, advertise: true }
tls: { cluster: &tls { cert_file: c.pem, key_file: k.pem }, client: *tls, gateway: *tls }
sites:
  - name: a
    servers:
      - { name: a_1, host: a1, ports: { gateway: 7222 } }
      - { name: a_2, host: a2, ports: { gateway: 7222 } }
      - { name: a_3, host: a3, ports: { gateway: 7222 } }
      - { name: a_4, host: a4, ports: { gateway: 7222 } }
      - { name: a_5, host: a5, ports: { gateway: 7222 } }
      - { name: a_6, host: a6, ports: { gateway: 7222 } }
      - { name: a_7, host: a7, ports: { gateway: 7222 } }
      - { name: a_8, host: a8, ports: { gateway: 7222 } }
      - { name: a_9, host: a9, ports: { gateway: 7222 } }
gateway: { clusters: [{ name: OTHER, hosts: ["o1:7222", "o2:7222", "o3:7222"], urls: ["nats://o1:7222", "nats://o2:7222", "nats://o3:7222"] }] }
accounts:
  - { name: SYS, system: true, users: [{ user: sys, password: { env: SYS_PASSWORD } }] }
  - { name: APP }
