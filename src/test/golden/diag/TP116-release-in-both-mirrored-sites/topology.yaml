format: 1
cluster:
  name: C
  server_version: "2.15.4"
  mirroring: { primary: a, authorization: { user: link, password: { env: LINK_PASSWORD } } }
defaults: { sync_interval: always, advertise: true }
tls: { cluster: &tls { cert_file: c.pem, key_file: k.pem, ca_file: ca.pem }, client: *tls }
sites:
  - { name: a, servers: [{ name: nats-0 }, { name: nats-1 }, { name: nats-2 }] }
  - { name: b, servers: [{ name: nats-3 }, { name: nats-4 }, { name: nats-5 }] }
accounts:
  - { name: SYS, system: true, users: [{ user: sys, password: { env: SYS_PASSWORD } }] }
  - { name: APP, users: [{ user: app, password: { env: APP_PASSWORD } }] }
lifecycle: { kind: kubernetes, sites: { e: { namespace: nats } } }
