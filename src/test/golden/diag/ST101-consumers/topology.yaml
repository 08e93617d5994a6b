format: 1
cluster: { name: C, server_version: "2.12.15" }
defaults: { sync_interval: always, advertise: true }
tls: { cluster: &tls { cert_file: c.pem, key_file: k.pem }, client: *tls }
sites:
  - { name: a, servers: [{ name: a_1, host: a1 }] }
  - { name: b, servers: [{ name: b_1, host: b1 }] }
  - { name: c, servers: [{ name: c_1, host: c1 }] }
accounts:
  - { name: SYS, system: true, users: [{ user: sys, password: { env: SYS_PASSWORD } }] }
  - { name: APP }
streams:
  - name: JOBS
    account: APP
    replicas: 3
    retention: workqueue
    consumers:
      - { name: a, filter_subject: jobs.a, idle_heartbeat: 5s }
      - { name: b, backoff: [1s, 1m], ack_wait: 30s }
  - { kv: SETTINGS, account: APP, replicas: 3, deny_purge: true }
