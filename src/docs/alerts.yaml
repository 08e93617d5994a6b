# Prometheus alert rules for stretched and mirrored JetStream clusters.
groups:
  # Based on the metrics of `stretchc status --format openmetrics`.
  - name: stretchc
    rules:
      - alert: StretchcStatusStale
        expr: time() - last_over_time(stretchc_last_look_timestamp_seconds[1d]) > 300
        labels: { severity: warning }
        annotations:
          summary: "The last successful status check of {{ $labels.cluster }} was {{ $value | humanizeDuration }} ago"
          description: All other alerts for this cluster are based on stale data. Run `stretchc status` to see why the check fails.

      - alert: JetStreamSiteDown
        expr: max by (cluster, site) (stretchc_server_up) + max by (cluster, site) (stretchc_server_cut_off) == 0
        for: 1m
        labels: { severity: critical }
        annotations:
          summary: "Site {{ $labels.site }} of {{ $labels.cluster }} is unreachable"
          description: The site is down or partitioned. Confirm which before you fail over. Run `stretchc status` for the next step.

      - alert: JetStreamSitePartitioned
        expr: max by (cluster, site) (stretchc_server_cut_off) == 1
        for: 1m
        labels: { severity: critical }
        annotations:
          summary: "Servers in site {{ $labels.site }} are running, but partitioned from {{ $labels.cluster }}"
          description: Run `stretchc status` to rule out split-brain before you repair the network. Do not fail over while the other side may accept writes.

      - alert: JetStreamServerDown
        expr: stretchc_server_up == 0 and on (cluster, site) max by (cluster, site) (stretchc_server_up) == 1
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: "Server {{ $labels.server }} of {{ $labels.cluster }} is unreachable"
          description: Start the server. If it will be down for long, run `stretchc plan` to re-replicate its streams.

      - alert: JetStreamDisabled
        expr: stretchc_server_jetstream_disabled == 1
        for: 1m
        labels: { severity: critical }
        annotations:
          summary: "JetStream is disabled on server {{ $labels.server }} of {{ $labels.cluster }}"
          description: The usual cause is a full disk. Free up space, then restart the server with the same store.

      - alert: JetStreamSplitBrain
        expr: >-
          max by (cluster) (stretchc_cluster_state{state="split"}) == 1
          or on (cluster) (stretchc_meta_rescue == 1 and on (cluster) max by (cluster) (stretchc_server_cut_off) == 1)
        labels: { severity: critical }
        annotations:
          summary: "Split-brain in {{ $labels.cluster }}: one side has its own quorum while servers on the other side are still running"
          description: Do not repair the network yet, or one side deletes acknowledged messages. First stop the side that `stretchc status` names, and back up its stores.

      - alert: JetStreamMetaNoQuorum
        expr: stretchc_cluster_state{state="no_meta_quorum"} == 1
        for: 1m
        labels: { severity: critical }
        annotations:
          summary: "The meta group of {{ $labels.cluster }} has no quorum"
          description: Streams and consumers cannot be created, changed or deleted. Run `stretchc status` for the next step.

      - alert: JetStreamMetaFaultToleranceLost
        expr: stretchc_meta_quorum_margin == 0
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: "The meta group of {{ $labels.cluster }} loses quorum if one more server fails"

      - alert: JetStreamMetaQuorumLowered
        expr: stretchc_meta_rescue == 1
        labels: { severity: warning }
        annotations:
          summary: "A rescue has lowered the meta group quorum of {{ $labels.cluster }} below a majority"
          description: Starting a lost server now can cause split-brain. Finish the failover that started the rescue.

      - alert: JetStreamStreamsUnavailable
        expr: sum by (cluster) (stretchc_streams_in_trouble{trouble=~"no_copy|not_served|out_of_reach|no_leader|no_raft_group|account_full"}) > 0
        for: 1m
        labels: { severity: critical }
        annotations:
          summary: "{{ $value }} streams of {{ $labels.cluster }} reject writes"

      - alert: JetStreamDataAtRisk
        expr: sum by (cluster) (stretchc_streams_in_trouble{trouble=~"leader_behind|went_back|rest_silent"}) > 0
        labels: { severity: critical }
        annotations:
          summary: "{{ $value }} streams of {{ $labels.cluster }} lack messages that another replica has or had"
          description: Do not restart or remove servers. Run `stretchc status` for the affected replicas and the next step.

      - alert: JetStreamStreamsUnderReplicated
        expr: sum by (cluster) (stretchc_streams_in_trouble{trouble=~"replicas_missing|too_few_servers|replica_silent|replica_stopped"}) > 0
        for: 10m
        labels: { severity: warning }
        annotations:
          summary: "{{ $value }} streams of {{ $labels.cluster }} are under-replicated"

      - alert: JetStreamReplicasDiffer
        expr: sum by (cluster) (stretchc_streams_in_trouble{trouble="copies_differ"}) > 0
        labels: { severity: critical }
        annotations:
          summary: "The replicas of {{ $value }} streams of {{ $labels.cluster }} hold different messages"
          description: Reads give different results, and a leader change can lose messages. Run `stretchc plan` for the repair.

      - alert: JetStreamConsumersDamaged
        expr: sum by (cluster) (stretchc_streams_in_trouble{trouble=~"consumer_away|consumer_not_intact"}) > 0 unless on (cluster) min by (cluster) (stretchc_server_up) == 0
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: "{{ $value }} streams of {{ $labels.cluster }} have unavailable or inconsistent consumers, although all servers are up"

      - alert: JetStreamReplicaLag
        expr: sum by (cluster) (stretchc_streams_in_trouble{trouble=~"catching_up|stays_behind|no_room"}) > 0
        for: 10m
        labels: { severity: warning }
        annotations:
          summary: "{{ $value }} streams of {{ $labels.cluster }} have lagging replicas"
          description: A lagging replica adds no fault tolerance. `stretchc status --since SNAPSHOT` shows which ones make no progress.

      - alert: JetStreamMirrorStalled
        expr: sum by (cluster) (stretchc_streams_in_trouble{trouble=~"origin_silent|copying_stalled|origin_ahead|origin_behind|origin_replaced"}) > 0
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: "{{ $value }} mirrors or sourcing streams of {{ $labels.cluster }} are out of sync with their origins"

      - alert: JetStreamMessagesStranded
        expr: sum by (cluster) (stretchc_streams_in_trouble{trouble="messages_stranded"}) > 0
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: "{{ $value }} work queues of {{ $labels.cluster }} hold messages that no consumer will receive"

      - alert: JetStreamStreamNearLimit
        expr: sum by (cluster) (stretchc_streams_in_trouble{trouble="limit_near"}) > 0
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: "{{ $value }} streams of {{ $labels.cluster }} are at or near a limit at which they reject writes or consumers"

      - alert: JetStreamThresholdExceeded
        expr: sum by (cluster) (stretchc_streams_in_trouble{trouble="beyond_threshold"}) > 0
        for: 1m
        labels: { severity: critical }
        annotations:
          summary: "{{ $value }} streams of {{ $labels.cluster }} exceed a monitoring threshold in their metadata"

      - alert: JetStreamMessagesRemovedBeforeDelivery
        expr: sum by (cluster) (stretchc_streams_in_trouble{trouble="consumer_overtaken"}) > 0
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: "Limits removed messages from {{ $value }} streams of {{ $labels.cluster }} before a consumer received them"

      - alert: JetStreamStorageFull
        expr: sum by (cluster) (stretchc_servers_in_trouble{trouble="storage_full"}) > 0
        labels: { severity: critical }
        annotations:
          summary: "JetStream storage is full on {{ $value }} servers of {{ $labels.cluster }}"
          description: These servers store no more messages and cannot lead streams. `stretchc status` lists them. Raise `max_file_store` in the topology, then run `stretchc plan`.

      - alert: JetStreamStorageLow
        expr: sum by (cluster) (stretchc_servers_in_trouble{trouble="storage_low"}) > 0
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: "{{ $value }} servers of {{ $labels.cluster }} use at least 85 % of their JetStream storage"

      - alert: JetStreamAccountStorageLow
        expr: sum by (cluster) (stretchc_servers_in_trouble{trouble="account_low"}) > 0
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: "An account of {{ $labels.cluster }} uses at least 85 % of its storage limit"

      - alert: JetStreamAccountUnusable
        expr: stretchc_account_usable == 0
        labels: { severity: warning }
        annotations:
          summary: "Clients cannot use the streams of account {{ $labels.account_name }} of {{ $labels.cluster }}"
          description: The account has expired, was deleted, or has lost JetStream. Run `stretchc status` for the remedy before you restart a server.

      - alert: JetStreamAccountExpiring
        expr: 0 < stretchc_account_expiry_timestamp_seconds - time() < 7 * 86400
        labels: { severity: warning }
        annotations:
          summary: "Account {{ $labels.account_name }} of {{ $labels.cluster }} expires in {{ $value | humanizeDuration }}"

      - alert: JetStreamRouteMissing
        expr: sum by (cluster) (stretchc_servers_in_trouble{trouble="route_missing"}) > 0
        for: 2m
        labels: { severity: critical }
        annotations:
          summary: "Routes are missing between {{ $value }} servers of {{ $labels.cluster }}"
          description: Clients on one of these servers cannot reach streams on the other. `stretchc status` lists the servers and their sites.

      - alert: JetStreamGatewayOrLeafDisconnected
        expr: sum by (cluster) (stretchc_servers_in_trouble{trouble="link_lost"}) > 0
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: "{{ $value }} servers of {{ $labels.cluster }} have a disconnected gateway or leaf node link"

      - alert: NatsCertificateExpiring
        expr: sum by (cluster) (stretchc_servers_in_trouble{trouble="certificate_ends"}) > 0
        labels: { severity: critical }
        annotations:
          summary: "TLS certificates on {{ $value }} servers of {{ $labels.cluster }} expire within 7 days"

      - alert: NatsCertificateExpiringIn30Days
        expr: sum by (cluster) (stretchc_servers_in_trouble{trouble="certificate_ends_soon"}) > 0
        labels: { severity: warning }
        annotations:
          summary: "TLS certificates on {{ $value }} servers of {{ $labels.cluster }} expire within 30 days"

      - alert: JetStreamServerFlapping
        expr: changes(stretchc_server_start_time_seconds[1h]) > 2
        labels: { severity: warning }
        annotations:
          summary: "Server {{ $labels.server }} of {{ $labels.cluster }} restarted {{ $value }} times in the last hour"
          description: Check its log. Do not stop another server until it is stable.

      - alert: JetStreamSlowLinks
        expr: delta(stretchc_server_slow_links[15m]) > 0
        labels: { severity: warning }
        annotations:
          summary: "Server {{ $labels.server }} of {{ $labels.cluster }} closed a route or gateway as a slow consumer"
          description: Messages in transit were dropped. Check the network between the sites.

      - alert: JetStreamInterSiteLatencyHigh
        expr: stretchc_site_round_trip_seconds > 0.05 and stretchc_site_round_trip_seconds > 2 * min_over_time(stretchc_site_round_trip_seconds[1d])
        for: 15m
        labels: { severity: warning }
        annotations:
          summary: "The round-trip time between sites {{ $labels.site }} and {{ $labels.to }} has more than doubled, to {{ $value | humanizeDuration }}"
          description: Writes are slower for streams with replicas in both sites. Check the network between the sites.

      # Only with `stretchc status --backups DIR`.
      - alert: JetStreamBackupStale
        expr: count by (cluster) (time() - stretchc_stream_saved_timestamp_seconds > 2 * 86400) > 0
        labels: { severity: warning }
        annotations:
          summary: "{{ $value }} streams of {{ $labels.cluster }} have not been backed up for more than two days"
          description: Run `stretchc backup`. It lists any streams that it cannot back up.

      - alert: JetStreamVolumeMayFill
        expr: stretchc_store_volume_may_fill == 1
        labels: { severity: warning }
        annotations:
          summary: "Store backups and old stores take space that {{ $labels.server }} of {{ $labels.cluster }} may need"
          description: Run `stretchc status`. It lists them, and prints the command that plans their deletion.

      - alert: JetStreamMetaLeaderFlapping
        expr: sum by (cluster) (changes(stretchc_server_meta_leader[10m])) > 4
        labels: { severity: warning }
        annotations:
          summary: "The meta leader of {{ $labels.cluster }} changed repeatedly in the last 10 minutes"
          description: The usual cause is a slow or lossy link between sites.

      - alert: JetStreamSiteFaultToleranceLost
        expr: stretchc_site_loss_survivable == 0 and max_over_time(stretchc_site_loss_survivable[7d]) == 1
        for: 15m
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.cluster }} no longer tolerates the loss of site {{ $labels.site }}"

      # Only for topologies with `cluster.mirroring`.
      - alert: JetStreamPrimaryUnreachable
        expr: stretchc_mirroring_problems{problem="primary_unreachable"} > 0
        for: 1m
        labels: { severity: critical }
        annotations:
          summary: "The primary site of {{ $labels.cluster }} is unreachable"
          description: Confirm that it is down, not partitioned, before you fail over. Run `stretchc status` for the next step.

      - alert: JetStreamWritableInBothSites
        expr: stretchc_mirroring_problems{problem="writable_in_both"} > 0
        labels: { severity: critical }
        annotations:
          summary: "{{ $value }} streams of {{ $labels.cluster }} accept writes in both sites"
          description: A former primary has returned, or an application has opened a stream in the standby. Keep clients away from that site. Run `stretchc plan`, which parks its streams.

      - alert: JetStreamStreamsParked
        expr: stretchc_mirroring_problems{problem="parked"} > 0
        for: 2m
        labels: { severity: critical }
        annotations:
          summary: "{{ $value }} streams of {{ $labels.cluster }} reject writes or have paused consumers in the primary"
          description: A switchover or failover has not finished. Run `stretchc status` for the next step.

      - alert: JetStreamMirrorDiverged
        expr: stretchc_mirroring_problems{problem="diverged"} > 0
        for: 1m
        labels: { severity: critical }
        annotations:
          summary: "{{ $value }} mirrors of {{ $labels.cluster }} have messages that their origins lack"
          description: The origins were deleted, recreated or restored. The mirrors may hold the last copy. Run `stretchc status` for the next step.

      - alert: JetStreamNoStandby
        expr: sum by (cluster) (stretchc_mirroring_problems{problem=~"no_standby|standby_unreachable|no_roles"}) > 0
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.cluster }} has no standby, so nothing is mirrored"
          description: Restore the standby site. After a failover, run `stretchc plan` for the failback.

      - alert: JetStreamMirroringBehind
        expr: sum by (cluster) (stretchc_mirroring_problems{problem=~"disconnected|behind"}) > 0
        for: 2m
        labels: { severity: warning }
        annotations:
          summary: "{{ $value }} mirrors of {{ $labels.cluster }} have lost contact or are behind"
          description: A failover would lose the messages that they lack. Run `stretchc status` for their number and age.

      - alert: JetStreamMirroringIncomplete
        expr: sum by (cluster) (stretchc_mirroring_problems{problem=~"mirror_missing|not_demoted|unmirrored_messages|roles_differ|consumer_differs|consumer_not_saved"}) > 0
        for: 15m
        labels: { severity: warning }
        annotations:
          summary: "The standby of {{ $labels.cluster }} lacks mirrors or consumers"
          description: Run `stretchc status` for the next step.

      - alert: JetStreamMirroringUnknown
        expr: stretchc_mirroring_problems{problem="not_compared"} > 0
        for: 15m
        labels: { severity: warning }
        annotations:
          summary: "{{ $value }} mirrors or checkpoints of {{ $labels.cluster }} cannot be checked"
          description: Run `stretchc status` for the cause. It needs the credentials of every account with mirrored streams.

      - alert: JetStreamCheckpointStale
        expr: stretchc_mirroring_problems{problem="checkpoint_stale"} > 0
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: "No checkpoints are saved for {{ $value }} accounts of {{ $labels.cluster }}"
          description: A failover repeats what was acknowledged since, and brings back what was deleted. Check that `stretchc checkpoint --every` is running.

      - alert: JetStreamDeletionsNotMirrored
        expr: stretchc_mirroring_problems{problem="deletions_not_mirrored"} > 0 and ignoring (problem) stretchc_mirroring_problems{problem="checkpoint_stale"} > 0
        for: 15m
        labels: { severity: warning }
        annotations:
          summary: "{{ $value }} mirrors of {{ $labels.cluster }} keep messages that were deleted in the primary"
          description: They grow without a limit, and a failover can bring the messages back. Run `stretchc checkpoint`, which says why it fails.

  # Based on the metrics of prometheus-nats-exporter, run with the flags -varz -healthz -jsz=all.
  - name: nats-exporter
    rules:
      - alert: NatsServerUnreachable
        expr: gnatsd_healthz_status_value{value="unreachable"} == 0
        for: 1m
        labels: { severity: warning }
        annotations:
          summary: "The exporter cannot reach server {{ $labels.server_id }}"

      - alert: NatsServerUnhealthy
        expr: gnatsd_healthz_status_value{value!="unreachable"} == 0
        for: 10m
        labels: { severity: warning }
        annotations:
          summary: "The health check of server {{ $labels.server_id }} reports {{ $labels.value }}"

      - alert: NatsJetStreamDisabled
        expr: jetstream_server_jetstream_disabled == 1
        for: 1m
        labels: { severity: critical }
        annotations:
          summary: "JetStream is disabled on server {{ $labels.server_name }}"
          description: The usual cause is a full disk. Free up space, then restart the server with the same store.

      - alert: NatsStorageAlmostFull
        expr: gnatsd_varz_jetstream_stats_storage / (gnatsd_varz_jetstream_config_max_storage > 0) > 0.85
        for: 10m
        labels: { severity: warning }
        annotations:
          summary: "Server {{ $labels.server_id }} uses {{ $value | humanizePercentage }} of its JetStream storage"

      - alert: NatsNoMetaLeader
        expr: count by (domain) (jetstream_server_max_storage) unless count by (domain) (jetstream_server_max_storage{is_meta_leader="true"})
        for: 1m
        labels: { severity: critical }
        annotations:
          summary: "JetStream domain {{ $labels.domain }} has no meta leader"

      - alert: NatsTwoMetaLeaders
        expr: count by (domain, cluster) (jetstream_server_max_storage{is_meta_leader="true"}) > 1
        for: 1m
        labels: { severity: critical }
        annotations:
          summary: "Possible split-brain: {{ $value }} servers claim to be the meta leader of {{ $labels.cluster }}"

      # Reported by nats-server 2.15 and later.
      - alert: NatsQuorumLowered
        expr: 0 < gnatsd_varz_jetstream_meta_quorum_needed <= gnatsd_varz_jetstream_meta_cluster_size / 2
        labels: { severity: warning }
        annotations:
          summary: "Server {{ $labels.server_id }} uses a meta group quorum of {{ $value }}, which is below a majority"

      - alert: NatsMirrorStalled
        expr: jetstream_stream_mirror_active_duration_ns{is_stream_leader="true"} < 0 or jetstream_stream_mirror_active_duration_ns{is_stream_leader="true"} > 60e9
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: "Mirror {{ $labels.account }}/{{ $labels.stream_name }} has no contact with its origin {{ $labels.mirror_name }}"
