format: 1
cluster: { name: C, server_version: "2.12.15" }
defaults: { sync_interval: always }
sites:
  - name: a
    servers:
      - { name: a_1, host: a1.example }
      - { name: a_2, host: a2.example, advertise: true }
      - { name: a_3, host: 192.0.2.3 }
      - { name: a_4, host: "2001:db8::4" }
      - { name: a_5, host: a5.example, extra: { cluster: { advertise: "a5.example:6222" } } }
accounts:
  - { name: SYS, system: true, users: [{ nkey: UABB22DG2FQRLOXXWOKZVDYBFODAHSED727MM6LSAU7K4WWYWDRX25K6 }] }
  - { name: APP }
tls:
  cluster: { cert_file: "tls/{server}.crt", key_file: "tls/{server}.key", ca_file: tls/ca.crt }
