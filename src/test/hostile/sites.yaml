# What accounts.yaml cannot have, since its leaf cluster shares the accounts: a mapping for a site.
format: 1
cluster: { name: PLACES, server_version: "2.15.3" }
defaults: { sync_interval: always }
sites:
  - { name: north, servers: [{ name: n_1, host: 10.1.0.1 }] }
accounts:
  - { name: ADMIN, system: true, users: [{ user: admin, password: { env: ADMIN_PASSWORD } }] }
  - name: ORDERS
    users: [{ user: otter, password: { env: OTTER_PASSWORD } }]
    mappings: [{ subject: map.site, to: map.north, site: north }]
lifecycle: { kind: ssh, user: deploy, port: 2222, service_user: broker, secrets: private, binaries: releases, unit: nats-main }
