format: 1
cluster: { name: C, server_version: "2.15.4" }
defaults:
  store_dir: ~/nats
  sync_interval: always
  extra: { log_file: "/var/log/${HOSTNAME}.log", server_metadata: { store_dir: "~" } }
sites: [{ name: main, servers: [{ name: n1, store_dir: /data/$HOSTNAME }] }]
accounts:
  - { name: SYS, system: true, users: [{ user: sys, password: { env: SYS_PASSWORD } }] }
  - { name: APP, default_permissions: { publish: { deny: ["a,b"] } } }
streams:
  - { name: ORDERS, account: APP, subjects: ["a.x,b.*"], description: "one, two and $three" }
