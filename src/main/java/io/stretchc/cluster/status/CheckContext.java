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
 * Everything that a cluster is judged by.
 *
 * @param now the cluster as last observed
 * @param earlier an observation shortly before: replicas that differ in both, and did not change in between, really differ
 * @param since a snapshot from before the change that is being verified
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
    /** Collects the evidence. */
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

    /** The state of a stream in the snapshot from before the change. */
    Optional<StreamState> before(StreamState stream) {
        return Optional.ofNullable(since).flatMap(s -> s.stream(stream.account(), stream.name()));
    }

    /**
     * Returns whether a stream neither received nor dropped a message between two observations, so that its copies can
     * be compared.
     */
    boolean quiet(StreamState stream) {
        return Stream.of(Optional.ofNullable(earlier), Optional.ofNullable(since))
                .flatMap(s -> s.flatMap(o -> o.stream(stream.account(), stream.name())).stream())
                .anyMatch(other -> other.now().copies().equals(stream.now().copies()));
    }

    /** Returns whether a server that runs did not tell everything. */
    boolean partial() {
        return !who.unheard().isEmpty();
    }

    /** The beginning of a sentence about what is not certain therefore. */
    String notTold() {
        return "Not certain, since " + Messages.all(who.unheard()) + " did not tell everything: ";
    }

    /** The site in which the leader of a group is at home that this server leads. */
    Optional<SiteName> site(ServerName server) {
        return who.server(server).flatMap(who::model).map(ServerModel::home);
    }

    /** The names of members; those that nobody knows are left out. */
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
