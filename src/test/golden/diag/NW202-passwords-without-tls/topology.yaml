format: 1
cluster: { name: C, server_version: "2.12.15" }
defaults: { sync_interval: always, advertise: true }
sites:
  - name: a
    servers:
      - { name: a_1, host: a1 }
      - { name: a_2, host: a2 }
      - { name: a_3, host: a3 }
accounts:
  - { name: SYS, system: true, users: [{ user: sys, password: { env: SYS_PASSWORD } }] }
  - { name: APP }
tls:
  cluster: { cert_file: "tls/{server}.crt", key_file: "tls/{server}.key", ca_file: tls/ca.crt }
