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

    /** Returns whether every server that runs has responded to the ping, which shows its version, tags and routes. */
    public CheckResult ofPings() {
        List<ServerName> missing = Stream.concat(
                        snapshot.partiallyObservedServers().stream()
                                .filter(server -> snapshot.server(server).isEmpty()),
                        findGreetingOnly().stream())
                .toList();
        if (!missing.isEmpty()) {
            return CheckResult.unknown(Messages.format("%s [runs|run], but did not respond to the ping", missing));
        }
        if (!snapshot.meta().live().claims().isEmpty()) {
            return CheckResult.YES;
        }
        // Without the heartbeats that a leader reports, only its followers show that it may still run.
        List<ServerName> silentLeaders = findNamedLeaders()
                .filter(leader -> snapshot.server(leader).isEmpty())
                .toList();
        return silentLeaders.isEmpty()
                ? ofMetaGroup()
                : CheckResult.unknown(Messages.format(
                        "%s did not respond to the ping, but [is|are] still named as the meta leader", silentLeaders));
    }

    /** Returns whether the servers of a stream have reported it. Only its leader knows for certain which those are. */
    public CheckResult ofStream(StreamState stream) {
        if (stream.live().leader() == null) {
            return ofRunningServers();
        }
        return lackOfStreams(snapshot.partiallyObservedServers().stream()
                .filter(stream::hasMember)
                .toList());
    }

    /** Returns whether every connected server, and each that they name as leader, has reported on the meta group. */
    public CheckResult ofMetaGroup() {
        Stream<ServerName> partners = snapshot.connectedClusterVoters().stream()
                .filter(server -> server.jetstream() == ServerState.JetStream.UNKNOWN)
                .map(ServerState::name);
        Stream<ServerName> namedLeaders =
                findNamedLeaders().filter(leader -> snapshot.server(leader).isPresent());
        return lackOfMetaViews(Stream.of(snapshot.partiallyObservedServers().stream(), partners, namedLeaders)
                .flatMap(servers -> servers)
                .distinct()
                .filter(server -> snapshot.server(server).stream().allMatch(Evidence::lacksMetaView))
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

    private static boolean lacksMetaView(ServerState server) {
        return server.jetstream() == ServerState.JetStream.UNKNOWN
                && server.live().meta() == null;
    }

    private Stream<ServerName> findNamedLeaders() {
        return snapshot.ownClusterServers().stream()
                .flatMap(server -> Stream.ofNullable(server.live().meta()))
                .flatMap(view -> Stream.ofNullable(view.leader()))
                .distinct();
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

    /** Returns whether every server that was asked about its Raft groups, and is able to answer, has done so. */
    public static CheckResult ofRaftGroups(List<Gap> gaps) {
        List<String> reasons = gaps.stream()
                .filter(Gap::isUnreportedRaftGroups)
                .map(gap -> Messages.sanitizeSentence(gap.reason()))
                .toList();
        return reasons.isEmpty() ? CheckResult.YES : CheckResult.unknown(String.join(", and ", reasons));
    }
}
