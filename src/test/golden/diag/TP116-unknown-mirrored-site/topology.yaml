format: 1
cluster:
  name: C
  server_version: 2.15.4
  mirroring: { primary: east, authorization: { user: link, password: { env: LINK_PASSWORD } } }
defaults: { sync_interval: always, advertise: true }
tls:
  client: &tls { cert_file: c.pem, key_file: k.pem, ca_file: ca.pem }
  cluster: *tls
sites:
  - { name: east, servers: [{ name: east-0 }, { name: east-1 }, { name: east-2 }] }
  - { name: west, servers: [{ name: west-0 }, { name: west-1 }, { name: west-2 }] }
accounts:
  - { name: SYS, system: true, users: [{ user: sys, password: { env: SYS_PASSWORD } }] }
  - { name: APP, users: [{ user: app, password: { env: APP_PASSWORD } }] }
lifecycle: { kind: kubernetes, sites: { east: { namespace: a }, wset: { namespace: b } } }
