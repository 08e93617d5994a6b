# Prometheus alert rules for stretched JetStream clusters; hosts.md explains them.
groups:
  # From the metrics of `stretchc status --format openmetrics`.
  - name: stretchc
    rules:
      - alert: JetStreamNotLookedAt
        expr: time() - last_over_time(stretchc_last_look_timestamp_seconds[1d]) > 300
        labels: { severity: warning }
        annotations:
          summary: "Nobody has looked at {{ $labels.cluster }} for {{ $value | humanizeDuration }}"
          description: The other alerts about this cluster show its state at that time. Run `stretchc status` to see why it fails.

      - alert: JetStreamSiteLost
        expr: max by (cluster, site) (stretchc_server_up) + max by (cluster, site) (stretchc_server_cut_off) == 0
        for: 1m
        labels: { severity: critical }
        annotations:
          summary: "No server of {{ $labels.site }} answers in {{ $labels.cluster }}"
          description: From outside, a site that is cut off looks the same. `stretchc status` names the plans to choose from.

      - alert: JetStreamSiteCutOff
        expr: max by (cluster, site) (stretchc_server_cut_off) == 1
        for: 1m
        labels: { severity: critical }
        annotations:
          summary: "Servers of {{ $labels.site }} run, but are cut off from {{ $labels.cluster }}"
          description: Run `stretchc status` before you repair the network, to rule out a split-brain. Do not force a quorum on one side while the other side may accept messages.

      - alert: JetStreamServerSilent
        expr: stretchc_server_up == 0 and on (cluster, site) max by (cluster, site) (stretchc_server_up) == 1
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.server }} does not answer in {{ $labels.cluster }}"
          description: If it stays away, `stretchc plan` gives its replicas another place.

      - alert: JetStreamDisabled
        expr: stretchc_server_jetstream_disabled == 1
        for: 1m
        labels: { severity: critical }
        annotations:
          summary: "{{ $labels.server }} has switched its JetStream off in {{ $labels.cluster }}"
          description: Most often its disk is full. Make room, then restart the server with the same store.

      - alert: JetStreamMetaSplit
        expr: >-
          max by (cluster) (stretchc_cluster_state{state="split"}) == 1
          or on (cluster) (stretchc_meta_rescue == 1 and on (cluster) max by (cluster) (stretchc_server_cut_off) == 1)
        labels: { severity: critical }
        annotations:
          summary: "Split-brain in {{ $labels.cluster }}: one side has its own quorum, and servers on the other side still run"
          description: Repairing the network deletes messages that one side has acknowledged. First stop the side that `stretchc status` names, and copy its stores.

      - alert: JetStreamMetaNoQuorum
        expr: stretchc_cluster_state{state="no_meta_quorum"} == 1
        for: 1m
        labels: { severity: critical }
        annotations:
          summary: "{{ $labels.cluster }} cannot create, move or remove streams"
          description: Too few members of the meta group answer. `stretchc status` names the plans to choose from.

      - alert: JetStreamMetaNoMargin
        expr: stretchc_meta_quorum_margin == 0
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: "The meta group of {{ $labels.cluster }} stops with the next server that fails"

      - alert: JetStreamRescueRunning
        expr: stretchc_meta_rescue == 1
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.cluster }} decides with fewer members than a majority"
          description: Servers that come back now can elect a second leader. Finish the recovery that started the rescue.

      - alert: JetStreamStreamsStopped
        expr: sum by (cluster) (stretchc_streams_in_trouble{trouble=~"no_copy|not_served|out_of_reach|no_leader"}) > 0
        for: 1m
        labels: { severity: critical }
        annotations:
          summary: "{{ $value }} streams of {{ $labels.cluster }} accept no messages"

      - alert: JetStreamMessagesAtRisk
        expr: sum by (cluster) (stretchc_streams_in_trouble{trouble=~"leader_behind|went_back|rest_silent"}) > 0
        labels: { severity: critical }
        annotations:
          summary: "{{ $value }} streams of {{ $labels.cluster }} lack messages that another copy has or had"
          description: Do not restart or remove servers. `stretchc status` names the copies and the next step.

      - alert: JetStreamReplicasMissing
        expr: sum by (cluster) (stretchc_streams_in_trouble{trouble=~"replicas_missing|too_few_servers|replica_silent"}) > 0
        for: 10m
        labels: { severity: warning }
        annotations:
          summary: "{{ $value }} streams of {{ $labels.cluster }} have fewer replicas than they should"

      - alert: JetStreamReplicasBehind
        expr: sum by (cluster) (stretchc_streams_in_trouble{trouble=~"catching_up|stays_behind|no_room"}) > 0
        for: 10m
        labels: { severity: warning }
        annotations:
          summary: "{{ $value }} streams of {{ $labels.cluster }} have replicas that stay behind"
          description: They do not count when another server fails. `stretchc status --since` names those that receive nothing.

      - alert: JetStreamMirrorStalled
        expr: sum by (cluster) (stretchc_streams_in_trouble{trouble=~"origin_silent|copying_stalled|origin_ahead|origin_behind"}) > 0
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: "{{ $value }} streams of {{ $labels.cluster }} do not keep up with their origins"

      - alert: JetStreamStreamAtLimit
        expr: sum by (cluster) (stretchc_streams_in_trouble{trouble="limit_near"}) > 0
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: "{{ $value }} streams of {{ $labels.cluster }} refuse messages soon, or do so already"

      - alert: JetStreamBeyondThreshold
        expr: sum by (cluster) (stretchc_streams_in_trouble{trouble="beyond_threshold"}) > 0
        for: 1m
        labels: { severity: critical }
        annotations:
          summary: "{{ $value }} streams of {{ $labels.cluster }} are beyond a threshold in their metadata"

      - alert: JetStreamConsumerOvertaken
        expr: sum by (cluster) (stretchc_streams_in_trouble{trouble="consumer_overtaken"}) > 0
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: "Limits of {{ $value }} streams of {{ $labels.cluster }} removed messages that a consumer had not read"

      - alert: JetStreamStorageFull
        expr: sum by (cluster) (stretchc_servers_in_trouble{trouble="storage_full"}) > 0
        labels: { severity: critical }
        annotations:
          summary: "{{ $value }} servers of {{ $labels.cluster }} have no storage left, and lead no stream"
          description: Raise `max_file_store` in the topology, and apply `stretchc plan`. `stretchc status` names the servers.

      - alert: JetStreamStorageLow
        expr: sum by (cluster) (stretchc_servers_in_trouble{trouble="storage_low"}) > 0
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: "{{ $value }} servers of {{ $labels.cluster }} have used 85 % of their storage"

      - alert: JetStreamAccountLow
        expr: sum by (cluster) (stretchc_servers_in_trouble{trouble="account_low"}) > 0
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: "An account of {{ $labels.cluster }} has used 85 % of its storage"

      - alert: JetStreamRouteMissing
        expr: sum by (cluster) (stretchc_servers_in_trouble{trouble="route_missing"}) > 0
        for: 2m
        labels: { severity: critical }
        annotations:
          summary: "{{ $value }} servers of {{ $labels.cluster }} lack a route to another one"
          description: Clients at one do not reach streams at the other. `stretchc status` names the servers and their sites.

      - alert: JetStreamLinkLost
        expr: sum by (cluster) (stretchc_servers_in_trouble{trouble="link_lost"}) > 0
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: "{{ $value }} gateway or leaf connections of {{ $labels.cluster }} are missing"

      - alert: JetStreamCertificateEnds
        expr: sum by (cluster) (stretchc_servers_in_trouble{trouble="certificate_ends"}) > 0
        labels: { severity: critical }
        annotations:
          summary: "Certificates of {{ $value }} servers of {{ $labels.cluster }} end within 7 days"

      - alert: JetStreamCertificateEndsSoon
        expr: sum by (cluster) (stretchc_servers_in_trouble{trouble="certificate_ends_soon"}) > 0
        labels: { severity: warning }
        annotations:
          summary: "Certificates of {{ $value }} servers of {{ $labels.cluster }} end within 30 days"

      - alert: JetStreamServerRestarts
        expr: changes(stretchc_server_start_time_seconds[1h]) > 2
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.server }} of {{ $labels.cluster }} was started {{ $value }} times within an hour"
          description: Look at its log. Until it stays up, do not stop another server.

      - alert: JetStreamSlowLinks
        expr: delta(stretchc_server_slow_links[15m]) > 0
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.server }} of {{ $labels.cluster }} closed a route or gateway that was too slow"
          description: Messages were lost on the way. Look at the links between the sites.

      - alert: JetStreamSitesFurtherApart
        expr: stretchc_site_round_trip_seconds > 0.05 and stretchc_site_round_trip_seconds > 2 * min_over_time(stretchc_site_round_trip_seconds[1d])
        for: 15m
        labels: { severity: warning }
        annotations:
          summary: "Messages between {{ $labels.site }} and {{ $labels.to }} take {{ $value | humanizeDuration }}, twice as long as before"
          description: Streams with replicas in both sites store messages more slowly. Look at the link between the sites.

      # Only with `stretchc status --backups DIR`.
      - alert: JetStreamBackupOld
        expr: count by (cluster) (time() - stretchc_stream_saved_timestamp_seconds > 2 * 86400) > 0
        labels: { severity: warning }
        annotations:
          summary: "{{ $value }} streams of {{ $labels.cluster }} have messages of more than two days that no backup has"
          description: Run `stretchc backup`. It lists the streams that it cannot save.

      - alert: JetStreamMetaLeaderChanges
        expr: sum by (cluster) (changes(stretchc_server_meta_leader[10m])) > 4
        labels: { severity: warning }
        annotations:
          summary: "The meta group of {{ $labels.cluster }} changed its leader again and again within 10 minutes"
          description: Most often, a link between sites is slow or drops packets.

      - alert: JetStreamSiteNeeded
        expr: stretchc_site_loss_survivable == 0 and max_over_time(stretchc_site_loss_survivable[7d]) == 1
        for: 15m
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.cluster }} could survive the loss of {{ $labels.site }}, and now cannot"

  # From the metrics of prometheus-nats-exporter with the flags -varz -healthz -jsz=all.
  - name: nats-exporter
    rules:
      - alert: NatsServerUnreachable
        expr: gnatsd_healthz_status_value{value="unreachable"} == 0
        for: 1m
        labels: { severity: warning }
        annotations:
          summary: "The exporter gets no answer from {{ $labels.server_id }}"

      - alert: NatsServerUnhealthy
        expr: gnatsd_healthz_status_value{value!="unreachable"} == 0
        for: 10m
        labels: { severity: warning }
        annotations:
          summary: "The server at {{ $labels.server_id }} reports {{ $labels.value }}"

      - alert: NatsJetStreamDisabled
        expr: jetstream_server_jetstream_disabled == 1
        for: 1m
        labels: { severity: critical }
        annotations:
          summary: "{{ $labels.server_name }} has its JetStream off"
          description: Most often its disk is full. Make room, then restart the server with the same store.

      - alert: NatsStorageAlmostFull
        expr: gnatsd_varz_jetstream_stats_storage / (gnatsd_varz_jetstream_config_max_storage > 0) > 0.85
        for: 10m
        labels: { severity: warning }
        annotations:
          summary: "The streams on {{ $labels.server_id }} fill {{ $value | humanizePercentage }} of its storage"

      - alert: NatsNoMetaLeader
        expr: count by (domain) (jetstream_server_max_storage) unless count by (domain) (jetstream_server_max_storage{is_meta_leader="true"})
        for: 1m
        labels: { severity: critical }
        annotations:
          summary: "No server leads the meta group of the domain {{ $labels.domain }}"

      - alert: NatsTwoMetaLeaders
        expr: count by (domain, cluster) (jetstream_server_max_storage{is_meta_leader="true"}) > 1
        for: 1m
        labels: { severity: critical }
        annotations:
          summary: "{{ $value }} servers lead the meta group of {{ $labels.cluster }}"

      # Reported by nats-server 2.15 and later.
      - alert: NatsQuorumLowered
        expr: 0 < gnatsd_varz_jetstream_meta_quorum_needed <= gnatsd_varz_jetstream_meta_cluster_size / 2
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.server_id }} decides with {{ $value }} members, fewer than a majority"

      - alert: NatsMirrorStalled
        expr: jetstream_stream_mirror_active_duration_ns{is_stream_leader="true"} < 0 or jetstream_stream_mirror_active_duration_ns{is_stream_leader="true"} > 60e9
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.account }}/{{ $labels.stream_name }} hears nothing from {{ $labels.mirror_name }}"
