format: 1
cluster: { name: C, server_version: "2.12.15" }
defaults: { sync_interval: always, advertise: true }
tls: { cluster: &tls { cert_file: c.pem, key_file: k.pem }, client: *tls }
sites:
  - { name: a, servers: [{ name: a_1 }] }
  - { name: b, servers: [{ name: b-0, store_dir: data }] }
  - { name: c, servers: [{ name: c-0, host: shared }, { name: c-1, host: shared, ports: { client: 4223, cluster: 6223, monitor: 8223 } }] }
  - { name: d, servers: [{ name: d-0, monitor_listen: 127.0.0.1 }] }
accounts:
  - { name: SYS, system: true, users: [{ user: sys, password: { env: SYS_PASSWORD } }] }
lifecycle: { kind: kubernetes, sites: { e: { namespace: nats } } }
