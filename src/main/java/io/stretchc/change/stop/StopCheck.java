package io.stretchc.change.stop;

import com.google.errorprone.annotations.FormatMethod;
import com.google.errorprone.annotations.FormatString;
import io.stretchc.change.stop.Obstacle.Kind;
import io.stretchc.cluster.snapshot.Census;
import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.ConsumerState;
import io.stretchc.cluster.snapshot.Member;
import io.stretchc.cluster.snapshot.MetaGroup;
import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.cluster.status.MembershipView;
import io.stretchc.cluster.status.ShownWord;
import io.stretchc.compiler.resolve.ClusterModel;
import io.stretchc.compiler.resolve.HostPort;
import io.stretchc.compiler.resolve.ResolvedTopology;
import io.stretchc.compiler.resolve.ServerModel;
import io.stretchc.language.diag.Messages;
import io.stretchc.language.topology.ServerName;
import io.stretchc.release.Quorum;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * What stands against stopping servers now. Only groups with a member on one of these servers count, besides the meta
 * group and moves anywhere in the cluster. The health endpoint is not asked: it answers 200 before a server has caught
 * up, and can answer 503 afterwards.
 *
 * @param singles whether streams and consumers with one replica may pause
 * @param found in order; of each kind, only the first about a subject is told
 */
public record StopCheck(
        ResolvedTopology topology,
        ClusterSnapshot seen,
        MembershipView who,
        boolean singles,
        NavigableSet<Obstacle> found) {
    /**
     * The obstacles in one look.
     *
     * @param singles whether streams and consumers with one replica may pause
     */
    public static List<Obstacle> of(
            ResolvedTopology topology, ClusterSnapshot seen, Collection<ServerName> servers, boolean singles) {
        var who = new MembershipView(topology.backbone(), seen);
        var check = new StopCheck(topology, seen, who, singles, ordered());
        check.all(new LinkedHashSet<>(servers));
        return List.copyOf(check.found);
    }

    /** The obstacles over several looks, each told once. */
    public static List<Obstacle> over(List<List<Obstacle>> looks) {
        NavigableSet<Obstacle> all = ordered();
        looks.forEach(all::addAll);
        return List.copyOf(all);
    }

    private static NavigableSet<Obstacle> ordered() {
        return new TreeSet<>(Comparator.comparing(Obstacle::kind).thenComparing(Obstacle::subject));
    }

    private void all(Set<ServerName> stopping) {
        meta(stopping);
        seen.streams().forEach(s -> stream(s, stopping));
        leafs(stopping);
        Census census = Census.of(seen, Census.Roll.of(topology));
        if (census.mixedVersions()) {
            String versions = census.versions().stream().map(Object::toString).collect(Collectors.joining(", "));
            add(Kind.MIXED_VERSIONS, "cluster", """
                    The servers run different versions: %s. Finish the upgrade with one server at a time, and pass
                    `--mixed-versions`.""", versions);
        }
    }

    private void meta(Set<ServerName> stopping) {
        MetaGroup meta = seen.meta();
        if (!topology.backbone().hasMetaGroup()) {
            return;
        }
        if (meta.now().leader() == null) {
            add(Kind.NO_META_LEADER, "meta group", """
                    The meta group has no leader. Look with `stretchc status`.""");
            return;
        }
        group("meta group", "The meta group", meta.members(), meta.size(), stopping, true);
    }

    private void stream(StreamState stream, Set<ServerName> stopping) {
        String id = Messages.plain(stream.account()) + "/" + Messages.plain(stream.name());
        String subject = "stream " + id;
        String name = "The stream " + Messages.of(stream.name()) + " of " + Messages.of(stream.account());
        int wanted = stream.config().replicas();
        int has = stream.members().size();
        if (has > 0 && wanted > 0 && has != wanted) {
            add(Kind.MOVE_IN_FLIGHT, subject, """
                    %s has %s members for %s [replica|replicas]: it moves, or lacks a replica.""", name, has, wanted);
        }
        Optional<StreamState.Copy> only = stream.onlyInMemory().filter(c -> stopping.contains(c.server()));
        if (only.isPresent()) {
            ServerName server = only.get().server();
            String edit = "nats stream edit --replicas=3 " + ShownWord.of(stream.name());
            long lost = only.get().messages();
            add(Kind.ONLY_IN_MEMORY, subject, """
                    %s keeps its messages in memory, and only `%s` has them. If `%s` stops, %s [message is|messages are]
                    lost. First run `%s`.""", name, server, server, lost, edit);
        } else if (touches(stream.members(), stopping)) {
            group(subject, name, stream.members(), has, stopping, stream.now().leader() != null);
        }
        for (ConsumerState consumer : stream.consumers()) {
            List<Member> members = consumer.members();
            if (consumer.durable() && touches(members, stopping)) {
                String whose =
                        "The consumer " + Messages.of(consumer.name()) + " of the stream " + Messages.of(stream.name());
                String which = "consumer " + id + "/" + Messages.plain(consumer.name());
                group(which, whose, members, members.size(), stopping, consumer.now() != null);
            }
        }
    }

    private boolean touches(List<Member> members, Set<ServerName> stopping) {
        return members.stream().anyMatch(m -> m.on(stopping) && who.alive(m));
    }

    /**
     * A group keeps its quorum if enough members are left that answer and keep up.
     *
     * @param led whether it has a leader, whose report of the others counts
     */
    private void group(
            String subject, String name, List<Member> members, int size, Set<ServerName> stopping, boolean led) {
        if (size == 1) {
            if (!singles) {
                add(Kind.SINGLE_REPLICA, subject, """
                        %s has its only copy on `%s` and pauses while that server is down. Pass `--singles-may-pause` if
                        it may.""", name, members.get(0).label());
            }
            return;
        }
        int needed = Quorum.of(size);
        long current = members.stream()
                .filter(m -> !m.on(stopping) && who.alive(m) && (!led || m.keepsUp()))
                .count();
        if (!led) {
            add(Kind.NO_QUORUM, subject, "%s has no leader.", name);
        } else if (current < needed) {
            add(Kind.NO_QUORUM, subject, """
                    %s would keep %s of %s members that keep up, but needs %s.""", name, current, size, needed);
        } else {
            for (Member m : members.stream().filter(who::lags).toList()) {
                String where = subject + " on " + Messages.plain(m.label());
                add(Kind.NOT_CURRENT, where, """
                        %s is catching up on `%s`: %s entries are missing.""", name, m.label(), m.now().lag());
            }
        }
    }

    /** Leaf clusters name the addresses of the backbone that they connect to. */
    private void leafs(Set<ServerName> stopping) {
        for (ClusterModel leaf : topology.leafClusters()) {
            for (ClusterModel.LeafRemote remote : leaf.remotes()) {
                List<ServerModel> reached = topology.backbone().servers().stream()
                        .filter(s -> remote.addresses().contains(address(s)))
                        .toList();
                boolean cut = reached.stream().anyMatch(s -> stopping.contains(s.name()));
                boolean left = reached.stream()
                        .anyMatch(s -> !stopping.contains(s.name())
                                && who.server(s.name()).isPresent());
                if (cut && !left) {
                    add(Kind.NO_ADDRESS, "leaf cluster " + Messages.plain(leaf.name()), """
                            The leaf cluster `%s` would have no server of this cluster left to connect to.
                            """, leaf.name());
                }
            }
        }
    }

    private static @Nullable HostPort address(ServerModel server) {
        Integer port = server.ports().leaf();
        return port == null ? null : new HostPort(server.host(), port);
    }

    @FormatMethod
    private void add(Kind kind, String subject, @FormatString String text, Object... values) {
        found.add(new Obstacle(kind, subject, Messages.text(text, values)));
    }
}
