# A plan of stretchc. Its id covers every line below: do not edit it, plan again.
format: 3
id: "sha256:987ae1633003ff28393f7c9ce10fe3cd8848e7f7ada22a6f8582d0ba353e5257"
scenario:
  kind: recover
  site: us
cluster: STRETCH
version: "2.10.27"
topology:
  file: topology.yaml
  hash: "sha256:5c5ea07ba1d6b46a8aee957b29a82e917308434ed3ff73607a03f8ff8e987c0e"
snapshot: "sha256:s"
strategy:
  technique: arbiter
  reason: "The quorum is restored by starting `emea_4` as an arbiter: 4/7 peers of the meta group are then up."
losses:
  -
    account: APP
    stream: usr3
    fate: none_alive
    survivors: []
    messages: 0
    last_sequence: 0
    why: "All messages are lost unless there is a backup: no replica survives."
  -
    account: APP
    stream: foo
    fate: one_copy_alive
    survivors:
      - emea_1
    messages: 5
    last_sequence: 5
    why: "If the lost servers acknowledged messages after sequence 5, those are lost. Only 1 of 3 replicas survived, on `emea_1`. The stream keeps 5 messages."
  -
    account: APP
    stream: em2
    fate: majority_alive
    survivors:
      - emea_2
      - emea_3
    messages: 5
    last_sequence: 5
    why: "No acknowledged message is lost: a quorum of replicas survives."
consumers:
  -
    account: APP
    stream: foo
    consumers:
      - dur
    fate: kept
    why: "Some messages may be redelivered. The consumer has lost its quorum, but its surviving replica moves with the stream and keeps its position."
point_of_no_return: move-APP-foo
warnings:
  - "Stream `APP/usr3` has no surviving replica and is not recreated: it is not in the topology. Delete it, then restore it from a backup. Until then, it is unavailable."
  - "Undeclared streams that were stored only on the lost servers cannot be detected until a meta leader is elected. They come back EMPTY or stay unavailable. To restore them, create the plan with `--backups DIR`."
steps:
  -
    id: census
    action:
      kind: take_census
      lost:
        - us
    before: []
    after:
      -
        kind: answering
        servers:
          - emea_1
          - emea_2
          - emea_3
      -
        kind: silent
        servers:
          - us_1
          - us_1.1
          - us_2
          - us_2.1
          - us_3
          - us_3.1
          - us_4
    within_seconds: 30
    risk: safe
    undo: "nothing to undo"
    by_hand:
      commands:
        - "nats server list --context=admin"
        - "nats server report jetstream --sort=name --context=admin"
      expect: "each surviving server is listed once, and no unreachable server is listed"
    reason: "Checks that the expected servers are up before any change is made."
  -
    id: attest-us
    action:
      kind: attest_lost
      site: us
    before:
      -
        kind: silent
        servers:
          - us_1
          - us_1.1
          - us_2
          - us_2.1
          - us_3
          - us_3.1
          - us_4
    after: []
    within_seconds: 600
    risk: safe
    undo: "nothing to undo"
    by_hand:
      commands: []
      expect: "check directly, not through NATS, that the servers are permanently down, or fenced so that they cannot restart or reconnect"
    reason: "Failing over from servers that are only partitioned causes split-brain: they keep acknowledging messages, which are later lost. stretchc cannot tell a partition from an outage."
  -
    id: copy-stores
    action:
      kind: copy_stores
      servers:
        - emea_1
    before:
      -
        kind: answering
        servers:
          - emea_1
    after: []
    within_seconds: 600
    risk: safe
    undo: "delete the store backups"
    by_hand:
      commands: []
      expect: "copy the store directory of each of these servers, without stopping the server"
    reason: "These stores have the last replicas of streams that lost their quorum."
  -
    id: start-emea_4
    action:
      kind: start_server
      server: emea_4
      role: arbiter
      site: emea
      blank: true
    before:
      -
        kind: answering
        servers:
          - emea_1
          - emea_2
          - emea_3
      -
        kind: silent
        servers:
          - us_1
          - us_1.1
          - us_2
          - us_2.1
          - us_3
          - us_3.1
          - us_4
    after:
      -
        kind: answering
        servers:
          - emea_4
    within_seconds: 600
    risk: safe
    undo: "remove the server from the meta group, then stop it"
    by_hand:
      commands: []
      expect: "in site emea, as emea_4: start `nats-server -c OUT/STRETCH/arbiters/emea_4.conf`, where OUT is the output directory of `stretchc compile` or `stretchc arbiter`; its store directory is ./data/emea_4"
    reason: "The arbiter's vote helps the meta group regain its quorum."
  -
    id: await-leader
    action:
      kind: await_meta_leader
    before: []
    after:
      -
        kind: meta_led
    within_seconds: 180
    risk: safe
    undo: "nothing to undo"
    by_hand:
      commands:
        - "nats server report jetstream --sort=name --context=admin"
      expect: "one running server is marked as the leader (*)"
    reason: "Requests can fail until the election is complete."
  -
    id: move-APP-foo
    action:
      kind: move_stream
      account: APP
      stream: foo
      tags:
        - "dc:2"
    before:
      -
        kind: meta_led
      -
        kind: copy_held
        account: APP
        stream: foo
        server: emea_1
        last_sequence: 5
    after:
      -
        kind: stream_tagged
        account: APP
        stream: foo
        tags:
          - "dc:2"
    within_seconds: 60
    risk: irreversible
    undo: ""
    by_hand:
      commands:
        - "nats stream edit -f --tag=dc:2 --context=APP foo"
      expect: "if the request times out, repeat the command"
    reason: "The stream has no quorum (1/3 replicas). The stream moves before the lost peers are removed, because on nats-server 2.14 and earlier the other order can block it permanently."
    previous_value: "ha:1"
  -
    id: move-APP-em2
    action:
      kind: move_stream
      account: APP
      stream: em2
      tags:
        - "dc:2"
    before:
      -
        kind: meta_led
      -
        kind: copy_held
        account: APP
        stream: em2
        server: emea_2
        last_sequence: 5
    after:
      -
        kind: stream_tagged
        account: APP
        stream: em2
        tags:
          - "dc:2"
    within_seconds: 60
    risk: disruptive
    undo: "restore the previous placement"
    by_hand:
      commands:
        - "nats stream edit -f --tag=dc:2 --metadata=stretchc.former_tags=ha:2 --metadata=stretchc.given_tags=dc:2 --context=APP em2"
      expect: "if the request times out, repeat the command"
    reason: "The stream accepts writes, but its placement has too few servers for all replicas. The stream moves before the lost peers are removed, because on nats-server 2.14 and earlier the other order can block it permanently."
    previous_value: "ha:2"
  -
    id: await-APP-foo
    action:
      kind: await_stream
      account: APP
      stream: foo
      replicas: 3
    before: []
    after:
      -
        kind: stream_whole
        account: APP
        stream: foo
        replicas: 3
        last_sequence: 5
      -
        kind: stream_off
        account: APP
        stream: foo
        servers:
          - us_1
          - us_2
    within_seconds: 60
    risk: safe
    undo: "nothing to undo"
    by_hand:
      commands:
        - "nats stream info --context=APP foo"
      expect: "3 replicas, all current, last sequence 5 or later"
    reason: "The stream must be fully replicated before the failover continues."
  -
    id: await-APP-em2
    action:
      kind: await_stream
      account: APP
      stream: em2
      replicas: 3
    before: []
    after:
      -
        kind: stream_whole
        account: APP
        stream: em2
        replicas: 3
        last_sequence: 5
      -
        kind: stream_off
        account: APP
        stream: em2
        servers:
          - us_3
    within_seconds: 60
    risk: safe
    undo: "nothing to undo"
    by_hand:
      commands:
        - "nats stream info --context=APP em2"
      expect: "3 replicas, all current, last sequence 5 or later"
    reason: "The stream must be fully replicated before the failover continues."
  -
    id: remove-us_1
    action:
      kind: remove_peer
      server: us_1
    before:
      -
        kind: meta_led
      -
        kind: silent
        servers:
          - us_1
    after:
      -
        kind: not_meta_member
        server: us_1
    within_seconds: 30
    risk: irreversible
    undo: ""
    by_hand:
      commands:
        - "nats server raft peer-remove -f us_1 --context=admin"
      expect: "the report no longer lists us_1"
    reason: "A lost peer counts toward the quorum until it is removed. Peers are removed one at a time."
  -
    id: remove-us_2
    action:
      kind: remove_peer
      server: us_2
    before:
      -
        kind: meta_led
      -
        kind: silent
        servers:
          - us_2
    after:
      -
        kind: not_meta_member
        server: us_2
    within_seconds: 30
    risk: irreversible
    undo: ""
    by_hand:
      commands:
        - "nats server raft peer-remove -f us_2 --context=admin"
      expect: "the report no longer lists us_2"
    reason: "A lost peer counts toward the quorum until it is removed. Peers are removed one at a time."
  -
    id: remove-us_3
    action:
      kind: remove_peer
      server: us_3
    before:
      -
        kind: meta_led
      -
        kind: silent
        servers:
          - us_3
    after:
      -
        kind: not_meta_member
        server: us_3
    within_seconds: 30
    risk: irreversible
    undo: ""
    by_hand:
      commands:
        - "nats server raft peer-remove -f us_3 --context=admin"
      expect: "the report no longer lists us_3"
    reason: "A lost peer counts toward the quorum until it is removed. Peers are removed one at a time."
  -
    id: lead-meta
    action:
      kind: move_meta_leader
      preferred:
        - emea_1
        - emea_2
        - emea_3
    before:
      -
        kind: meta_led
    after:
      -
        kind: meta_leader_among
        servers:
          - emea_1
          - emea_2
          - emea_3
    within_seconds: 180
    risk: safe
    undo: "move the leader back"
    by_hand:
      commands:
        - "nats server raft step-down -f --context=admin"
      expect: "repeat the command until the meta leader is emea_1 or emea_2 or emea_3"
    reason: "The meta leader must not be on an arbiter that is being removed."
  -
    id: remove-emea_4
    action:
      kind: remove_peer
      server: emea_4
    before:
      -
        kind: meta_leader_among
        servers:
          - emea_1
          - emea_2
          - emea_3
      -
        kind: meta_led
    after:
      -
        kind: not_meta_member
        server: emea_4
    within_seconds: 30
    risk: irreversible
    undo: ""
    by_hand:
      commands:
        - "nats server raft peer-remove -f emea_4 --context=admin"
      expect: "the report no longer lists emea_4"
    reason: "The arbiter is not needed once the lost peers are removed. The removal disables its JetStream."
  -
    id: stop-emea_4
    action:
      kind: stop_server
      server: emea_4
      role: arbiter
    before:
      -
        kind: not_meta_member
        server: emea_4
    after:
      -
        kind: silent
        servers:
          - emea_4
    within_seconds: 600
    risk: safe
    undo: "start the server under a new name"
    by_hand:
      commands: []
      expect: "stop the nats-server process of emea_4 on its host, and disable its automatic restart"
    reason: "The arbiter is no longer a peer of the meta group."
  -
    id: verify
    action:
      kind: verify_cluster
      without: us
    before:
      -
        kind: meta_led
    after: []
    within_seconds: 60
    risk: safe
    undo: "nothing to undo"
    by_hand:
      commands:
        - "nats server report jetstream --sort=name --context=admin"
      expect: "there is one meta leader, and every peer is online"
    reason: "Runs the checks of `stretchc verify`, except those that need the lost servers."
limits:
  max_successors: 10
  allowances:
    - move_undeclared_streams
    - abandon_unlisted_replicas
    - interrupt_new_consumers
