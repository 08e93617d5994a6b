format: 1
cluster: { name: C, server_version: "2.15.4" }
defaults: { sync_interval: always, advertise: true }
tls: { cluster: &tls { cert_file: c.pem, key_file: k.pem, ca_file: ca.pem }, client: *tls, gateway: *tls }
sites:
  - { name: a, cluster: A, servers: [{ name: a-0 }, { name: a-1 }, { name: a-2, cluster: GLOBAL }] }
  - { name: b, cluster: GLOBAL, servers: [{ name: b-0 }, { name: b-1 }] }
  - { name: c, cluster: GLOBAL, servers: [{ name: c-0 }, { name: c-1 }] }
accounts:
  - { name: SYS, system: true, users: [{ user: sys, password: { env: SYS_PASSWORD } }] }
lifecycle: { kind: kubernetes, sites: { c: { former_name: b } } }
