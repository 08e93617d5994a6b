package io.stretchc.change.diff;

import io.stretchc.change.diff.Warning.Kind;
import io.stretchc.cluster.host.ServerLocation;
import io.stretchc.language.diag.Severity;
import io.stretchc.language.topology.ServerName;
import io.stretchc.platform.text.Messages;
import java.util.List;

/** A warning about the servers that join, leave or are missing. */
public sealed interface MembershipWarning extends Warning {
    @Override
    default Kind kind() {
        return Kind.MEMBERSHIP;
    }

    /** All renamed servers have the names of replacements, such as {@code us_1.1}. */
    record NextGeneration() implements MembershipWarning {
        @Override
        public Severity severity() {
            return Severity.HINT;
        }

        @Override
        public String text() {
            return Messages.joinLines("""
                    The new server names are those of replacements, which a plan starts when it rebuilds a lost
                    site. If that plan was applied, these servers already run and nothing else changes.""");
        }
    }

    /** Servers get new names, possibly at the address of the old ones. */
    record ServersRenamed(long count, boolean sharesAddress) implements MembershipWarning {
        @Override
        public String text() {
            String ports =
                    sharesAddress ? " Both run at the same time, so the new server needs its own host or ports." : "";
            return Messages.format("""
                    %s [server is|servers are] renamed. A rename replaces the server: the plan starts the new one,
                    moves the streams to it, and then removes the old one.%s""", count, ports);
        }
    }

    /** More than one server joins or leaves. */
    record SeveralMembersChange(long joining, long leaving) implements MembershipWarning {
        @Override
        public Severity severity() {
            return Severity.HINT;
        }

        @Override
        public String text() {
            return Messages.format("""
                    %s [server joins|servers join] and %s [leaves|leave] the cluster. The plan changes one server at
                    a time, and waits until all peers are current.""", joining, leaving);
        }
    }

    /** Clusters join a super-cluster. */
    record ClustersAdded(List<String> clusters) implements MembershipWarning {
        @Override
        public String text() {
            return Messages.format("""
                    The super-cluster gains %s. The running servers restart with the new gateways, and then the new
                    servers join one at a time. Do not start them yourself: if they have formed a meta group of their
                    own, nats-server may delete the streams of either side.""", Messages.quoteAfterNoun("cluster", clusters));
        }
    }

    /** Clusters leave a super-cluster. */
    record ClustersRetired(List<String> clusters) implements MembershipWarning {
        @Override
        public String text() {
            return Messages.format("""
                    The super-cluster loses %s. The plan moves the streams away, removes and stops the servers, and
                    then restarts the others without those gateways. Move the clients first.""", Messages.quoteAfterNoun("cluster", clusters));
        }
    }

    /** Servers reload only a list of routes that lacks the leaving servers. */
    record RoutesDropped() implements MembershipWarning {
        @Override
        public Severity severity() {
            return Severity.HINT;
        }

        @Override
        public String text() {
            return Messages.joinLines("""
                    If you remove servers manually, reload the others only afterwards. A reload closes the routes
                    that are no longer listed, even to running servers. A plan already uses this order.""");
        }
    }

    /** Servers reload a shorter list of routes with other settings, so it cannot wait until servers have left. */
    record RoutesDroppedWithOtherSettings() implements MembershipWarning {
        @Override
        public String text() {
            return Messages.joinLines("""
                    Streams may pause for a few seconds. Servers reload other settings together with a shorter route
                    list, which closes their routes to the leaving servers too early. To avoid this, apply two
                    separate changes: first the settings, then the removal of the servers.""");
        }
    }

    /** Servers do not respond, and are not compared. */
    record ServersUnreachable(List<ServerName> servers) implements MembershipWarning {
        @Override
        public String text() {
            return Messages.format("""
                    Unreachable servers were not compared: %s.""", servers);
        }
    }

    /** Hosts have not installed, adopted or fenced these servers as the topology requires. */
    record HostsUnprepared(List<ServerLocation> servers) implements MembershipWarning {
        @Override
        public String text() {
            List<String> labels = servers.stream()
                    .map(server -> server.describe() + " on " + Messages.quote(server.host()))
                    .toList();
            return "Hosts are not prepared for a failover. These servers must be installed, adopted or fenced: "
                    + String.join(", ", labels) + ".";
        }
    }
}
