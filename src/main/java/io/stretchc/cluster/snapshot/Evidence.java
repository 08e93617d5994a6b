package io.stretchc.cluster.snapshot;

import io.stretchc.language.topology.ServerName;
import io.stretchc.platform.text.Messages;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Tells whether a snapshot has the replies on which a claim rests. Each result is yes, or unknown with the replies that
 * are missing. A server that is down owes no reply; one that is known to run does.
 */
public record Evidence(ClusterSnapshot snapshot) {
    /** Returns whether a server that runs has reported the state of its JetStream. */
    public CheckResult ofServer(ServerName server) {
        boolean isMissing = snapshot.server(server)
                .map(state -> state.jetstream() == ServerState.JetStream.UNKNOWN)
                .orElseGet(() -> snapshot.meta().hasRecentHeartbeat(server));
        return isMissing ? lackOfStreams(List.of(server)) : CheckResult.YES;
    }

    /** Returns whether every server that is connected to the cluster has reported its streams. */
    public CheckResult ofConnectedServers() {
        return lackOfStreams(snapshot.partiallyObservedServers());
    }

    /** Like {@link #ofConnectedServers}, but also needs the reports of servers behind a partition. */
    public CheckResult ofRunningServers() {
        return ofConnectedServers().and(lackOfStreams(findGreetingOnly()));
    }

    /** Returns whether the servers of a stream have reported it. Only its leader knows for certain which those are. */
    public CheckResult ofStream(StreamState stream) {
        return lackOfStreams(snapshot.partiallyObservedServers().stream()
                .filter(server -> stream.live().leader() == null || stream.hasMember(server))
                .toList());
    }

    /** Returns whether every connected server has reported its view of the meta group. */
    public CheckResult ofMetaGroup() {
        Stream<ServerName> partners = snapshot.connectedClusterVoters().stream()
                .filter(server -> server.jetstream() == ServerState.JetStream.UNKNOWN)
                .map(ServerState::name);
        return lackOfMetaViews(Stream.concat(snapshot.partiallyObservedServers().stream(), partners)
                .filter(server -> snapshot.server(server)
                        .map(state -> state.live().meta())
                        .isEmpty())
                .toList());
    }

    /** Like {@link #ofMetaGroup}, but also needs the views of servers behind a partition. */
    public CheckResult ofAllMetaViews() {
        return ofMetaGroup().and(lackOfMetaViews(findGreetingOnly()));
    }

    /**
     * Returns whether the meta leader has listed the streams and consumers of the selected accounts. Those without
     * credentials are never listed, which the plan and the health checks state.
     */
    public CheckResult ofListings(Predicate<String> isSelectedAccount) {
        List<Gap> failures = snapshot.gaps().stream()
                .filter(gap -> gap.isFailedListing()
                        && gap.account().filter(isSelectedAccount).isPresent())
                .toList();
        return failures.isEmpty()
                ? CheckResult.YES
                : CheckResult.unknown(DisplayedGaps.describe(snapshot, failures).get(0));
    }

    private List<ServerName> findGreetingOnly() {
        return snapshot.ownClusterServers().stream()
                .filter(ServerState::isGreetingOnly)
                .map(ServerState::name)
                .toList();
    }

    private static CheckResult lackOfStreams(List<ServerName> servers) {
        return servers.isEmpty()
                ? CheckResult.YES
                : CheckResult.unknown(
                        Messages.format("%s [runs|run], but did not report [its|their] streams", servers));
    }

    private static CheckResult lackOfMetaViews(List<ServerName> servers) {
        return servers.isEmpty()
                ? CheckResult.YES
                : CheckResult.unknown(Messages.format("%s [runs|run], but did not report on the meta group", servers));
    }
}
