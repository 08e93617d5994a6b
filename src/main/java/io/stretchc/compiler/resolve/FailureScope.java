package io.stretchc.compiler.resolve;

import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.SiteName;
import java.util.Collection;
import java.util.List;

/**
 * The servers that fail together: a whole site, or any set of servers.
 *
 * <p>Plans and scenarios store a scope as a {@link SiteName}. For a set of servers that is the comma-separated list of
 * its members, such as {@code emea,us_1,us_2}. Only this type knows that encoding.
 *
 * <p>Planning treats every scope as a site: {@link #applyTo} moves the servers of a set into a site of their own. All
 * rules for the loss of a site, from the choice of the technique to the attestation, then hold for the set too.
 */
public sealed interface FailureScope {
    /** Returns the name under which plans store this scope, and under which {@link #applyTo} makes it a site. */
    SiteName siteName();

    /** Returns the members that are neither a site, a server nor an arbiter of the topology, sorted. */
    List<String> findUnknownMembers(ResolvedTopology topology);

    /**
     * Returns the topology in which this scope is one site. Unknown members are taken for servers that were removed
     * from the topology, and that the live cluster may still count as peers.
     */
    ResolvedTopology applyTo(ResolvedTopology topology);

    /** One site of the topology, with its standby servers. */
    record WholeSite(SiteName siteName) implements FailureScope {
        @Override
        public List<String> findUnknownMembers(ResolvedTopology topology) {
            return topology.source().site(siteName).isPresent() ? List.of() : List.of(siteName.text());
        }

        @Override
        public ResolvedTopology applyTo(ResolvedTopology topology) {
            return topology;
        }
    }

    /**
     * Any set of servers. The other servers of their sites stay where they are, and keep their tags.
     *
     * @param members names of servers and arbiters; the name of a site stands for all of its servers
     */
    record ServerSet(List<String> members) implements FailureScope {
        private static final String SEPARATOR = ",";

        public ServerSet {
            members = List.copyOf(members);
        }

        private static ServerSet parse(String text) {
            return new ServerSet(List.of(text.split(SEPARATOR, -1)));
        }

        @Override
        public SiteName siteName() {
            return new SiteName(String.join(SEPARATOR, members));
        }

        @Override
        public List<String> findUnknownMembers(ResolvedTopology topology) {
            return members.stream()
                    .filter(member -> !isKnown(topology, member))
                    .distinct()
                    .sorted()
                    .toList();
        }

        private static boolean isKnown(ResolvedTopology topology, String member) {
            var server = new ServerName(member);
            return topology.source().site(new SiteName(member)).isPresent()
                    || topology.backbone().server(server).isPresent()
                    || ServerModel.names(topology.backbone().standbys(Role.ARBITER))
                            .contains(server);
        }

        @Override
        public ResolvedTopology applyTo(ResolvedTopology topology) {
            boolean alreadyApplied = topology.source().site(siteName()).isPresent();
            return alreadyApplied ? topology : new ServerSetRegrouper(topology, this).regroup();
        }
    }

    /** Reads a stored scope. It takes the topology to tell the name of a site from the name of a single server. */
    static FailureScope of(ResolvedTopology topology, SiteName stored) {
        ServerSet servers = ServerSet.parse(stored.text());
        boolean isSite =
                servers.members().size() == 1 && topology.source().site(stored).isPresent();
        return isSite ? new WholeSite(stored) : servers;
    }

    /**
     * Returns the stored name of the scope that consists of these servers and sites: sorted and without duplicates. An
     * element may itself be a stored name, or a comma-separated list from the command line.
     */
    static SiteName encode(Collection<?> names) {
        List<String> members = names.stream()
                .flatMap(name -> ServerSet.parse(name.toString()).members().stream())
                .map(String::strip)
                .filter(member -> !member.isEmpty())
                .distinct()
                .sorted()
                .toList();
        return new ServerSet(members).siteName();
    }

    /** Returns the names of the servers and sites that a stored scope consists of. */
    static List<String> decode(SiteName stored) {
        return ServerSet.parse(stored.text()).members();
    }

    /** Returns the topology in which a stored scope is one site, or the unchanged topology if a member is unknown. */
    static ResolvedTopology regroupIfKnown(ResolvedTopology topology, SiteName stored) {
        FailureScope scope = of(topology, stored);
        return scope.findUnknownMembers(topology).isEmpty() ? scope.applyTo(topology) : topology;
    }

    /** Returns the topology in which a stored scope is one site; see {@link #applyTo} for unknown members. */
    static ResolvedTopology regroup(ResolvedTopology topology, SiteName stored) {
        return of(topology, stored).applyTo(topology);
    }
}
