# Every key that the schema knows, but for those that exclude one another: operator.yaml has the rest.
format: 1
cluster:
  name: BACKBONE
  fencing: true
  domain: hub
  server_version: "2.14.5"
  unique_tag: "unique:"
  unique_value: server_name
  routes: { mode: seeds, seeds_per_site: 3 }
  recovery: auto
defaults: &settings
  host: 10.9.9.9
  listen: 0.0.0.0
  advertise: true
  ports: { client: 4222, cluster: 6222, monitor: 8222, leaf: 7422, gateway: 7222, websocket: 8080, mqtt: 1883 }
  store_dir: /data/x
  monitor_listen: 127.0.0.1
  http_base_path: /nats
  limits:
    max_memory_store: 1GB
    max_file_store: 100GB
    max_connections: 1000
    max_payload: 2MB
    max_pending: 64MB
  jetstream: true
  sync_interval: 10s
  tags: ["rack:r9"]
  extra:
    ping_interval: 21s
    lame_duck_duration: 31s
    prof_port: 65432
    debug: true
    connect_error_reports: 7
    mqtt: { js_domain: walrus, authorization: { password: { env: MQTT_PASSWORD } } }
    authorization: { users: [{ user: penguin, permissions: { publish: [ocelot] } }] }
    cluster: { compression: s2_auto }
    jetstream: { max_outstanding_catchup: 32000000 }
    leafnodes: { reconnect: 3s }
    gateway: { connect_retries: 5 }
    websocket: { same_origin: true, allowed_origins: ["https://gnu.example"] }
sites:
  - name: us
    dc: one
    region: amer
    preferred_leader: true
    replacements: 1
    defaults: { <<: *settings, host: 10.8.8.8, store_dir: "/site/x", tags: ["rack:r8"] }
    servers:
      - { <<: *settings, name: us_1, dc: two, region: noam, unique: u-1, generation: 1, host: 10.1.0.1, store_dir: "/one/x", tags: ["rack:r1"] }
  - name: emea
    dc: three
    servers:
      - { name: emea_1, host: 10.2.0.1 }
    arbiters:
      - { <<: *settings, name: emea_9, dc: none, region: nowhere, unique: u-9, host: 10.2.0.9, store_dir: "/nine/x", tags: ["rack:none"] }
    stand_ins:
      - { <<: *settings, for: us_1.1, dc: none, region: nowhere, unique: u-8, host: 10.2.0.8, store_dir: "/eight/x", tags: ["rack:gone"] }
  - name: apac
    servers:
      - { name: apac_1, host: 10.3.0.1 }
placements:
  - { name: heron, tags: ["rack:r9"], preferred_site: us, fallbacks: [egret] }
  - { name: egret, tags: ["rack:r1"] }
accounts: &accounts
  - name: SYS
    system: true
    users:
      - { user: admin, password: { env: ADMIN_PASSWORD }, context: { name: admin, password_env: OPERATOR_PASSWORD, tls_ca: ca-ctx.pem, tls_cert: cert-ctx.pem, tls_key: key-ctx.pem } }
  - name: ORDERS
    jetstream: { enabled: true, max_memory: 1GB, max_file: 10GB, max_streams: 10, max_consumers: 100 }
    users:
      - user: badger
        password: { bcrypt: "$2a$11$abcdefghijklmnopqrstuuSTUVWXYZ0123456789abcdefghijklm" }
        permissions:
          publish: { allow: ["pub.allow.>"], deny: ["pub.deny.>"] }
          subscribe: { allow: ["sub.allow.>"], deny: ["sub.deny.>"] }
          allow_responses: true
      - { user: otter, password: { file: otter.conf }, extra: { allowed_connection_types: [STANDARD] } }
      - { nkey: UDXU4RCSJNZOIQHZNWXHXORDPRTGNJAHAHFRGZNEEJCPQTT2M7NLCNF4, context: { name: lynx, nkey_file: lynx.nk } }
      - { user: heifer, password: { env: HEIFER_PASSWORD }, context: { name: heifer, creds_file: heifer.creds } }
    default_permissions:
      publish: { allow: ["dpub.allow.>"], deny: ["dpub.deny.>"] }
      subscribe: { allow: ["dsub.allow.>"], deny: ["dsub.deny.>"] }
      allow_responses: true
    mappings:
      - { subject: map.here, to: map.there, weight: 40, cluster: OTHER }
    extra: { limits: { max_connections: 100 } }
    exports:
      - { stream: "exp.stream.>", accounts: [BILLING] }
      - { service: exp.service, accounts: [BILLING] }
  - name: BILLING
    imports:
      - { stream: "exp.stream.>", account: ORDERS, to: "imp.>" }
      - { service: exp.service, account: ORDERS, to: imp.service }
no_auth_user: otter
hubs: &hubs
  - { account: ORDERS, urls: ["tls://hub.example:7422"], creds_file: hub.creds }
leaf_listener: { account: BILLING }
streams:
  - &stream
    name: HERDS
    account: ORDERS
    description: all the herds
    subjects: ["herds.>"]
    replicas: 3
    placement: heron
    storage: file
    retention: limits
    discard: new
    discard_new_per_subject: true
    max_msgs: 1000
    max_bytes: 1GB
    max_age: 24h
    max_msgs_per_subject: 100
    max_msg_size: 1MB
    max_consumers: 10
    duplicate_window: 2m
    compression: s2
    allow_direct: true
    mirror_direct: false
    allow_rollup: true
    deny_delete: true
    deny_purge: false
    no_ack: false
    first_seq: 5
    republish: { src: "herds.>", dest: "again.>", headers_only: true }
    subject_transform: { src: "herds.>", dest: "flocks.>" }
    metadata: { owner: the shepherd }
  - name: LATEST
    account: ORDERS
    state: present
    num_replicas: 1
    placement_cluster: BACKBONE
    allow_rollup_hdrs: true
    sealed: false
    allow_msg_ttl: true
    subject_delete_marker_ttl: 1m
    allow_msg_counter: false
    allow_atomic: true
    allow_msg_schedules: false
    allow_batched: true
    persist_mode: default
    consumer_limits: { inactive_threshold: 1w, max_ack_pending: 500 }
    extra: { later: a later value }
    sources:
      - { name: FAR, opt_start_seq: 1 }
      - { name: NEAR, opt_start_time: "2026-01-01T00:00:00Z" }
      - { name: FED, consumer: { name: feeder, deliver_subject: fed.in } }
    consumers:
      - name: puller
        state: present
        description: pulls the herds
        filter_subject: herds.one
        deliver_policy: by_start_sequence
        opt_start_seq: 3
        ack_policy: explicit
        ack_wait: 5s
        max_deliver: 7
        backoff: [5s]
        max_ack_pending: 50
        replay_policy: instant
        sample_freq: 10%
        headers_only: true
        max_waiting: 5
        max_batch: 5
        max_expires: 1m
        max_bytes: 1MB
        inactive_threshold: 1h
        replicas: 1
        mem_storage: true
        metadata: { owner: the drover }
        pause_until: "2026-01-01T00:00:00Z"
        priority_policy: pinned_client
        priority_groups: [drovers]
        priority_timeout: 1m
        extra: { later: another later value }
      - durable_name: pusher
        filter_subjects: [herds.two]
        deliver_policy: by_start_time
        opt_start_time: "2026-01-01T00:00:00Z"
        deliver_subject: pushed.out
        deliver_group: pushers
        rate_limit_bps: 8000
        idle_heartbeat: 5s
        flow_control: true
        num_replicas: 1
      - { name: third, deliver_policy: by_start_sequence, start_seq: 3 }
      - { name: fourth, deliver_policy: by_start_time, start_time: "2026-01-01T00:00:00Z" }
  - { kv: MARKED, account: ORDERS, max_value_size: 1KB, limit_marker_ttl: 1m }
  - { name: BYSEQUENCE, account: ORDERS, mirror: { name: FAR, opt_start_seq: 1 } }
  - { name: BYTIME, account: ORDERS, mirror: { name: FAR, opt_start_time: "2026-01-01T00:00:00Z" } }
  - { name: BYCONSUMER, account: ORDERS, mirror: { name: FAR, consumer: { name: copier, deliver_subject: copied.in } } }
  - name: MIRROR
    account: ORDERS
    replicas: 3
    mirror: &origin { name: FAR, start_seq: 7, start_time: "2026-01-01T00:00:00Z", filter_subject: "far.>", domain: outback }
  - name: TRANSFORMED
    account: ORDERS
    replicas: 3
    mirror: &foreign
      name: FOREIGN
      subject_transforms: [{ src: "foreign.>", dest: "local.>" }]
      external: { api: JS.foreign.API, deliver: deliver.foreign }
  - { name: GATHERED, account: ORDERS, replicas: 3, sources: [*foreign] }
  - { kv: SETTINGS, account: ORDERS, history: 5, ttl: 24h, replicas: 3 }
  - { object: FILES, account: ORDERS, replicas: 3 }
  - name: SOURCED
    account: ORDERS
    replicas: 3
    sources: [*origin]
leaf_clusters:
  - name: LEAF
    domain: bush
    unique_tag: "leaf-unique:"
    unique_value: server_name
    routes: { mode: seeds, seeds_per_site: 5 }
    defaults: { <<: *settings, host: 10.7.7.7, store_dir: "/leaf/x", tags: ["rack:r7"], extra: { logtime: false } }
    servers:
      - { <<: *settings, name: leaf_1, dc: four, region: wild, unique: u-4, generation: 1, host: 10.4.0.1, store_dir: "/leaf-one/x", tags: ["rack:r4"], extra: { remote_syslog: marsupial } }
      - { name: leaf_2, host: 10.4.0.2 }
      - { name: leaf_3, host: 10.4.0.3 }
    accounts: *accounts
    no_auth_user: otter
    tls: &tls
      client: &block { cert_file: "tls/x.pem", key_file: "tls/x.key", ca_file: tls/ca.pem, verify: true, verify_and_map: false, timeout: 2, handshake_first: false, extra: { min_version: "1.2" } }
      cluster: &peers { cert_file: "tls/x.pem", key_file: "tls/x.key", ca_file: tls/ca.pem, ca_bundle_file: tls/both.pem, verify: true, verify_and_map: false, timeout: 2, handshake_first: false, extra: { min_version: "1.2" } }
      leaf: *block
      gateway: *peers
      websocket: *block
    hubs: *hubs
    remotes:
      - { account: ORDERS, sites: [us, emea], nkey_file: leaf-seed.conf, tls: true }
gateway:
  reject_unknown_cluster: true
  clusters:
    - { name: FARAWAY, hosts: ["gw.far.example:7222"], tls: *peers }
tls: *tls
lifecycle:
  kind: command
  start: [systemctl, start, "nats@x"]
  stop: [systemctl, stop, "nats@x"]
  copy: [copy-store, "nats@x"]
  reload: [reload-nats, "nats@x"]
  revert: [reload-nats, "nats@x"]
  check: [check-nats, "nats@x"]
  set_aside: [move-store, "nats@x"]
  deploy: [deploy-nats, "nats@x"]
  install: [install-nats, "nats@x"]
accept:
  - { code: AC106, reason: said for the test }
