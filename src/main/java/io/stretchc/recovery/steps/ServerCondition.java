package io.stretchc.recovery.steps;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonTypeName;
import io.stretchc.cluster.snapshot.CheckResult;
import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.Evidence;
import io.stretchc.cluster.snapshot.ServerState;
import io.stretchc.cluster.snapshot.ServerState.JetStream;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.ServerVersion;
import io.stretchc.language.topology.Tag;
import io.stretchc.platform.json.Stored;
import io.stretchc.platform.text.Messages;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** A condition on whether servers are reachable, and on what they report about themselves. */
public sealed interface ServerCondition extends Condition {
    /** None of the servers is reachable. */
    @JsonTypeName("silent")
    record Unreachable(@JsonProperty("servers") List<ServerName> servers)
            implements ServerCondition, Condition.OfServers {
        @Override
        public CheckResult evaluate(ClusterSnapshot snapshot, ServerName server) {
            if (snapshot.server(server).isPresent()) {
                return CheckResult.NO;
            }
            return snapshot.meta().hasRecentHeartbeat(server)
                    ? CheckResult.unknown(Messages.format("the meta leader has just heard from `%s`", server))
                    : CheckResult.YES;
        }

        @Override
        public String describeFor(List<ServerName> subset) {
            return Messages.format("%s [is|are] unreachable", subset);
        }

        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.unreachable(this);
        }

        @Override
        public List<ServerName> unreachableServers() {
            return servers;
        }
    }

    /** All the servers are reachable members of the cluster, with JetStream enabled or disabled. */
    @JsonTypeName("running")
    record Running(@JsonProperty("servers") List<ServerName> servers) implements ServerCondition, Condition.OfServers {
        @Override
        public CheckResult evaluate(ClusterSnapshot snapshot, ServerName server) {
            return isClusterMemberWith(snapshot, server, state -> true);
        }

        @Override
        public String describeFor(List<ServerName> subset) {
            return Messages.format("%s [is|are] running", subset);
        }

        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.running(this);
        }
    }

    /** All the servers are reachable members of the cluster, with JetStream enabled. */
    @JsonTypeName("answering")
    record JetStreamEnabled(@JsonProperty("servers") List<ServerName> servers)
            implements ServerCondition, Condition.OfServers {
        @Override
        public CheckResult evaluate(ClusterSnapshot snapshot, ServerName server) {
            return isClusterMemberWith(snapshot, server, state -> state.jetstream() == JetStream.ENABLED);
        }

        @Override
        public String describeFor(List<ServerName> subset) {
            return Messages.format("%s [is|are] up", subset);
        }

        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.jetStreamEnabled(this);
        }

        @Override
        public List<ServerName> reachableServers() {
            return servers;
        }
    }

    /**
     * The server is reachable with JetStream enabled, and has been restarted since the plan was made.
     *
     * @param formerServerId the server id at the time of planning; a server gets a new id at every start
     */
    @JsonTypeName("restarted")
    record Restarted(
            @JsonProperty("server") ServerName server,
            @JsonProperty("run") @Stored(mayBeEmpty = true) String formerServerId)
            implements ServerCondition {
        @Override
        public CheckResult evaluate(ClusterSnapshot snapshot) {
            return isClusterMemberWith(
                    snapshot,
                    server,
                    state -> state.jetstream() == JetStream.ENABLED
                            && !state.live().id().equals(formerServerId));
        }

        @Override
        public String describe() {
            return Messages.format("`%s` has restarted and is up", server);
        }

        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.restarted(this);
        }
    }

    /**
     * The server is reachable and has loaded its configuration since the plan was made, by a start or a reload. All
     * versions since 2.9 report the load time in VARZ.
     *
     * @param formerLoadTime the load time that the server reported at the time of planning; empty if it was not asked
     * @param notBefore the server's clock at the time of planning in Unix milliseconds, if it did not report a load
     *     time then; otherwise 0
     */
    @JsonTypeName("reconfigured")
    record Reconfigured(
            @JsonProperty("server") ServerName server,

            @JsonProperty("before") @Stored(mayBeEmpty = true)
            String formerLoadTime,

            @JsonProperty("not_before") @Stored(optional = true)
            long notBefore)
            implements ServerCondition {
        public Reconfigured(ServerName server, String formerLoadTime) {
            this(server, formerLoadTime, 0);
        }

        /** Requires a configuration that was loaded after the server was observed in this state. */
        public static Reconfigured since(ServerState state) {
            String loadTime = state.live().configLoadTime();
            return loadTime == null
                    ? new Reconfigured(
                            state.name(),
                            "",
                            state.time().map(Instant::toEpochMilli).orElse(0L))
                    : new Reconfigured(state.name(), loadTime);
        }

        @Override
        public CheckResult evaluate(ClusterSnapshot snapshot) {
            Optional<ServerState> state = snapshot.server(server);
            if (state.isEmpty()) {
                return new Evidence(snapshot).ofServer(server).then(() -> false);
            }
            String loadTime = state.get().live().configLoadTime();
            if (loadTime == null) {
                return CheckResult.unknown(Messages.format("`%s` did not respond to the VARZ request", server));
            }
            return CheckResult.of(!loadTime.equals(formerLoadTime)
                    && (notBefore == 0
                            || OffsetDateTime.parse(loadTime).toInstant().toEpochMilli() > notBefore));
        }

        @Override
        public String describe() {
            return Messages.format("`%s` has loaded its new configuration", server);
        }

        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.reconfigured(this);
        }

        @Override
        public boolean needsConfigurations() {
            return true;
        }
    }

    /** The server is reachable and runs this version of nats-server. */
    @JsonTypeName("runs_release")
    record RunsVersion(
            @JsonProperty("server") ServerName server,
            @JsonProperty("version") ServerVersion version) implements ServerCondition {
        @Override
        public CheckResult evaluate(ClusterSnapshot snapshot) {
            return isClusterMemberWith(
                    snapshot, server, state -> state.version().equals(version));
        }

        @Override
        public String describe() {
            return Messages.format("`%s` is up and runs nats-server %s", server, version);
        }

        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.runsVersion(this);
        }
    }

    /** The server is reachable and has exactly these tags. */
    @JsonTypeName("server_tagged")
    record ServerTagged(
            @JsonProperty("server") ServerName server,
            @JsonProperty("tags") @Stored(mayBeEmpty = true) List<String> tags)
            implements ServerCondition {
        @Override
        public CheckResult evaluate(ClusterSnapshot snapshot) {
            return isClusterMemberWith(snapshot, server, state -> Tag.areEquivalent(state.tags(), tags));
        }

        @Override
        public String describe() {
            return Messages.quote(server)
                    + (tags.isEmpty() ? " has no tags" : " has the tags " + Messages.quoteAll(tags));
        }

        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.serverTagged(this);
        }
    }

    /**
     * The server is a reachable member of the cluster with JetStream disabled, as after its removal from the meta
     * group.
     */
    @JsonTypeName("switched_off")
    record JetStreamDisabled(@JsonProperty("server") ServerName server) implements ServerCondition {
        @Override
        public CheckResult evaluate(ClusterSnapshot snapshot) {
            return isClusterMemberWith(snapshot, server, state -> state.jetstream() == JetStream.DISABLED);
        }

        @Override
        public String describe() {
            return Messages.format("`%s` is up with JetStream disabled", server);
        }

        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.jetStreamDisabled(this);
        }
    }

    private static CheckResult isClusterMemberWith(
            ClusterSnapshot snapshot, ServerName server, Predicate<ServerState> test) {
        List<ServerState> reports = snapshot.ownClusterServers().stream()
                .filter(state -> state.name().equals(server) && state.jetstream() != JetStream.UNKNOWN)
                .toList();
        return reports.isEmpty()
                ? new Evidence(snapshot).ofServer(server).then(() -> false)
                : CheckResult.of(reports.stream().anyMatch(test));
    }
}
