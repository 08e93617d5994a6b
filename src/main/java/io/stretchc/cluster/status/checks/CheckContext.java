package io.stretchc.cluster.status.checks;

import io.stretchc.cluster.snapshot.Census;
import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.ConsumerState;
import io.stretchc.cluster.snapshot.Member;
import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.cluster.snapshot.UnloadedReplicas;
import io.stretchc.cluster.status.Finding;
import io.stretchc.cluster.status.membership.MembershipView;
import io.stretchc.cluster.status.placement.DeclaredStreamIndex;
import io.stretchc.compiler.resolve.ClusterModel;
import io.stretchc.compiler.resolve.ResolvedTopology;
import io.stretchc.compiler.resolve.ServerModel;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.SiteName;
import io.stretchc.platform.text.Messages;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The input of the health checks.
 *
 * @param snapshot the snapshot to check
 * @param previous a snapshot taken moments before, which shows whether a stream is idle; null if there is none
 * @param baseline the baseline: a snapshot from before the change that is being verified; null if there is none
 */
public record CheckContext(
        ResolvedTopology topology,
        ClusterSnapshot snapshot,
        Census census,
        @Nullable ClusterSnapshot previous,
        @Nullable ClusterSnapshot baseline,
        ConfigComparison configurations,
        MembershipView membership,
        DeclaredStreamIndex declaredStreams,
        UnloadedReplicas unloaded,
        List<KnownDefect> defects) {
    /** Derives the census, the membership and the declared streams. */
    public CheckContext(
            ResolvedTopology topology,
            ClusterSnapshot snapshot,
            @Nullable ClusterSnapshot previous,
            @Nullable ClusterSnapshot baseline,
            ConfigComparison configurations) {
        this(
                topology,
                snapshot.withMemberNames(topology.everyName()),
                Census.of(snapshot, Census.ExpectedServers.of(topology)),
                previous,
                baseline,
                configurations,
                new MembershipView(topology.backbone(), snapshot.withMemberNames(topology.everyName())),
                new DeclaredStreamIndex(topology),
                new UnloadedReplicas(snapshot.withMemberNames(topology.everyName())),
                List.of());
    }

    /** Returns this context with the defects that further observations have confirmed. */
    public CheckContext withDefects(List<KnownDefect> confirmed) {
        return new CheckContext(
                topology,
                snapshot,
                census,
                previous,
                baseline,
                configurations,
                membership,
                declaredStreams,
                unloaded,
                confirmed);
    }

    public ClusterModel declaredCluster() {
        return topology.backbone();
    }

    /** Returns whether this snapshot or an earlier one shows that a stream was created. */
    public boolean hasSeenStream(String account, String name) {
        return Stream.of(snapshot, previous, baseline).anyMatch(s -> s != null && s.knowsStream(account, name));
    }

    /** Finds a stream in the baseline snapshot. */
    Optional<StreamState> findInBaseline(StreamState stream) {
        return Optional.ofNullable(baseline).flatMap(s -> s.stream(stream.account(), stream.name()));
    }

    /** Finds a stream in the previous snapshot. */
    Optional<StreamState> findInPrevious(StreamState stream) {
        return Optional.ofNullable(previous).flatMap(s -> s.stream(stream.account(), stream.name()));
    }

    /** Returns whether a stream's replicas are unchanged since an earlier snapshot, and so can be compared. */
    boolean isProvenIdle(StreamState stream) {
        return Stream.of(findInPrevious(stream), findInBaseline(stream))
                .flatMap(Optional::stream)
                .anyMatch(other -> other.live().replicas().equals(stream.live().replicas()));
    }

    /** Returns whether any running server was only partially observed. */
    boolean isPartiallyObserved() {
        return !membership.partiallyObserved().isEmpty();
    }

    /** Returns the beginning of a sentence about what is uncertain because of partially observed servers. */
    String uncertaintyPrefix() {
        if (membership.partiallyObserved().isEmpty()) {
            return "No response from a connected cluster: ";
        }
        return "Incomplete response from " + Messages.quoteAll(membership.partiallyObserved()) + ": ";
    }

    /**
     * Returns the site that a reachable server belongs to. For a stand-in, that is the site of the server it replaces.
     */
    Optional<SiteName> homeSiteOf(ServerName server) {
        return membership.server(server).flatMap(membership::declarationOf).map(ServerModel::declaredSite);
    }

    /** Returns the sorted names of members, without those whose name is unknown. */
    List<ServerName> namesOf(List<Member> members) {
        return members.stream()
                .flatMap(m -> membership.nameOf(m).stream())
                .sorted()
                .toList();
    }

    Finding.Subject subject(StreamState stream) {
        return subject(stream.account(), stream.name());
    }

    Finding.Subject subject(String account, String stream) {
        return subject("stream", account, stream, "/" + Messages.sanitize(stream));
    }

    public Finding.Subject subject(StreamState stream, ConsumerState consumer) {
        String path = "/" + Messages.sanitize(stream.name()) + "/" + Messages.sanitize(consumer.name());
        return subject("consumer", stream.account(), stream.name(), path);
    }

    Finding.Subject subjectOfAccount(String account) {
        return subject("account", account, "", "");
    }

    private Finding.Subject subject(String noun, String account, String stream, String pathInAccount) {
        String name = snapshot.accountName(account);
        return new Finding.Subject(
                noun + " " + Messages.sanitize(account) + pathInAccount,
                noun + " " + Messages.sanitize(name) + pathInAccount,
                account,
                name,
                stream);
    }
}
