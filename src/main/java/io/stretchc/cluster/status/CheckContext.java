package io.stretchc.cluster.status;

import io.stretchc.cluster.snapshot.Census;
import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.ConsumerState;
import io.stretchc.cluster.snapshot.Member;
import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.compiler.resolve.ClusterModel;
import io.stretchc.compiler.resolve.ResolvedTopology;
import io.stretchc.compiler.resolve.ServerModel;
import io.stretchc.language.diag.Messages;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.SiteName;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The input of the health checks.
 *
 * @param now the snapshot to check
 * @param earlier a snapshot taken moments before, which shows whether a stream is idle; null if there is none
 * @param since the baseline: a snapshot from before the change that is being verified; null if there is none
 */
public record CheckContext(
        ResolvedTopology topology,
        ClusterSnapshot now,
        Census census,
        @Nullable ClusterSnapshot earlier,
        @Nullable ClusterSnapshot since,
        Configurations configurations,
        MembershipView who,
        Declared declared) {
    /** Derives the census, the membership and the declared streams. */
    public CheckContext(
            ResolvedTopology topology,
            ClusterSnapshot seen,
            @Nullable ClusterSnapshot earlier,
            @Nullable ClusterSnapshot since,
            Configurations configurations) {
        this(
                topology,
                seen.naming(topology.everyName()),
                Census.of(seen, Census.Roll.of(topology)),
                earlier,
                since,
                configurations,
                new MembershipView(topology.backbone(), seen.naming(topology.everyName())),
                new Declared(topology));
    }

    ClusterModel cluster() {
        return topology.backbone();
    }

    /** Finds a stream in the baseline snapshot. */
    Optional<StreamState> before(StreamState stream) {
        return Optional.ofNullable(since).flatMap(s -> s.stream(stream.account(), stream.name()));
    }

    /** Returns whether a stream's replicas are unchanged since an earlier snapshot, and so can be compared. */
    boolean quiet(StreamState stream) {
        return Stream.of(Optional.ofNullable(earlier), Optional.ofNullable(since))
                .flatMap(s -> s.flatMap(o -> o.stream(stream.account(), stream.name())).stream())
                .anyMatch(other -> other.now().copies().equals(stream.now().copies()));
    }

    /** Returns whether any running server was only partially observed. */
    boolean partial() {
        return !who.unheard().isEmpty();
    }

    /** Returns the beginning of a sentence about what is uncertain because of partially observed servers. */
    String notTold() {
        return "Not certain, since " + Messages.all(who.unheard()) + " did not tell everything: ";
    }

    /**
     * Returns the site that a reachable server belongs to. For a stand-in, that is the site of the server it replaces.
     */
    Optional<SiteName> site(ServerName server) {
        return who.server(server).flatMap(who::model).map(ServerModel::home);
    }

    /** Returns the sorted names of members, without those whose name is unknown. */
    List<ServerName> names(List<Member> members) {
        return members.stream().flatMap(m -> who.name(m).stream()).sorted().toList();
    }

    static String subject(StreamState stream) {
        return subject(stream.account(), stream.name());
    }

    static String subject(String account, String stream) {
        return "stream " + Messages.plain(account) + "/" + Messages.plain(stream);
    }

    static String subject(StreamState stream, ConsumerState consumer) {
        return "consumer " + Messages.plain(stream.account()) + "/" + Messages.plain(stream.name()) + "/"
                + Messages.plain(consumer.name());
    }
}
