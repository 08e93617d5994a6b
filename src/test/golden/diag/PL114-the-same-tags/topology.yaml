format: 1
cluster: { name: C, server_version: "2.12.15" }
defaults: { sync_interval: always, advertise: true }
tls: { cluster: &tls { cert_file: c.pem, key_file: k.pem }, client: *tls }
sites:
  - { name: a, dc: 1, servers: [{ name: a_1, host: a1, tags: ["ha:1"] }, { name: a_2, host: a2, tags: ["ha:1"] }, { name: a_3, host: a3 }] }
  - { name: b, dc: 2, servers: [{ name: b_1, host: b1, tags: ["ha:1"] }, { name: b_2, host: b2 }] }
accounts:
  - { name: SYS, system: true, users: [{ user: sys, password: { env: SYS_PASSWORD } }] }
  - { name: APP }
placements:
  - { name: p, tags: ["ha:1"], fallbacks: [again, a, b] }
  - { name: again, tags: ["ha:1"] }
  - { name: a, tags: ["dc:1"] }
  - { name: b, tags: ["dc:2"] }
streams:
  - { name: s, account: APP, subjects: [s], replicas: 3, placement: p }
accept:
  - { code: QM102, reason: not the matter here }
