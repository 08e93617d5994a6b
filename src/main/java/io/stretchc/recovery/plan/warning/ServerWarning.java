package io.stretchc.recovery.plan.warning;

import io.stretchc.compiler.resolve.RouteAuthorization;
import io.stretchc.compiler.resolve.ServerModel;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.ServerVersion;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.steps.StreamId;
import io.stretchc.release.ServerFact;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** What the operator must do, or must not do, with servers and their configurations. */
public sealed interface ServerWarning extends PlanWarning {
    /** What a precondition assumes about servers that did not respond to the request that would show it. */
    record UnverifiedPrecondition(String text) implements ServerWarning {}

    record MayHaveBeenRemovedByConnectedCluster(String cluster) implements ServerWarning {
        @Override
        public String text() {
            return Messages.format("""
                A connected cluster may have declared cluster `%s` lost, which this topology cannot see. Its servers
                would then acknowledge writes and could delete their replicas. Before you apply this plan, run
                `stretchc status` with the topology of another cluster: it must name them as unreachable peers.""", cluster);
        }
    }

    /** Servers restart empty, to get another encryption key or directory. */
    record StoresRefilled(List<ServerName> servers) implements ServerWarning {
        @Override
        public String text() {
            return Messages.format("""
                For another encryption key or `store_dir`, %s [restarts|restart] empty, one at a time, and [copies its|copy their] replicas
                again. Streams and durable consumers with fewer than three replicas get three meanwhile. Ephemeral consumers
                can deliver messages again. The old stores take space, and have all their data, until you delete
                them.""", servers);
        }
    }

    /** Streams have no placement while servers restart empty. */
    record PlacementSuspended(List<StreamId> streams) implements ServerWarning {
        @Override
        public String text() {
            return Messages.format(
                    "%s temporarily [gets replicas outside its placement|get replicas outside their placements], for lack of three servers there.",
                    streams);
        }
    }

    /** The driver cannot give servers the variable with the routes of an intermediate configuration. */
    record IntermediateRoutesNeeded(String variable, Map<ServerName, String> templates) implements ServerWarning {
        @Override
        public String text() {
            String values = templates.entrySet().stream()
                    .map(entry -> Messages.format("for `%s`, `%s`", entry.getKey(), entry.getValue()))
                    .collect(Collectors.joining("; "));
            return Messages.format("""
                In this stage, servers read their routes from the environment variable `%s`. Before you apply the plan,
                give it to each server, with the credentials filled in: %s.""", variable, values);
        }
    }

    record DerivedStandbys(List<ServerModel> standbys) implements ServerWarning {
        @Override
        public String text() {
            String locations = standbys.stream()
                    .map(standby -> Messages.format(
                            "%s `%s` at %s (route port %s)",
                            standby.role().title(),
                            standby.name(),
                            standby.clientAddress(),
                            standby.routeAddress().port()))
                    .collect(Collectors.joining(", "));
            return Messages.format("""
                This plan starts standby servers that are not in the topology: %s. `apply` generates their
                configurations. Check that the ports are free and open, and that the hosts have the required
                certificates and variables.""", locations);
        }
    }

    record DrainEnds(List<ServerName> drained, List<ServerName> removedArbiters) implements ServerWarning {
        @Override
        public String text() {
            String arbiters =
                    removedArbiters.isEmpty() ? "" : Messages.format(", and %s [is|are] removed", removedArbiters);
            return Messages.format("""
                This plan ends the drain of %s: streams and leaders move back%s. Do not apply it until the
                maintenance is over.""", drained, arbiters);
        }
    }

    record SeparateAddressesNeeded(List<ServerName> joining, List<ServerName> leaving) implements ServerWarning {
        @Override
        public String text() {
            return Messages.format(
                    "%s will start before %s [is|are] stopped. Check that they use different hosts or ports.",
                    joining, leaving);
        }
    }

    record RemovedServersMustStayDown(List<ServerName> servers) implements ServerWarning {
        @Override
        public String text() {
            return Messages.format("""
                Do not restart %s after this plan. A removed server has outdated data, and the meta group rejects
                its name for at least five minutes.""", servers);
        }
    }

    record RoutesVariableChanges(String variable) implements ServerWarning {
        @Override
        public String text() {
            return RouteAuthorization.describeVariableUpdate(variable);
        }
    }

    record PasswordsChange(List<String> users) implements ServerWarning {
        @Override
        public String text() {
            return Messages.format("""
                %s [gets a new password|get new passwords], and a server that has restarted rejects the old one.
                Switch the clients during this plan. If they cannot switch that quickly, add a second user instead.""", users);
        }
    }

    record AlreadyMembers(List<ServerName> servers) implements ServerWarning {
        @Override
        public String text() {
            return Messages.format("""
                %s [is already a running peer|are already running peers] of the meta group, and will not be changed.""", servers);
        }
    }

    record RebuiltServersMustStayDown(List<ServerName> formerNames, boolean haveStandIns) implements ServerWarning {
        @Override
        public String text() {
            String cause = haveStandIns
                    ? "stand-ins use their names now, and this plan removes those names from the meta group"
                    : "the meta group rejects names that it has removed";
            return Messages.format("Do not start the old %s again: %s.", formerNames, cause);
        }
    }

    record NoChangesUntilServersRejoin() implements ServerWarning {
        @Override
        public String text() {
            return Messages.joinLines("""
                Until the unreachable servers rejoin, do not remove them, change the placement of their streams, or
                start stand-ins.""");
        }
    }

    record LostServersMustStayDown() implements ServerWarning {
        @Override
        public String text() {
            return Messages.joinLines("""
                A lost server must not run again: its stand-in has the same name. Keep the surviving servers running
                until their streams are fully replicated. Otherwise an empty stand-in could become a stream leader,
                and erase the last replica.""");
        }
    }

    record StaleRoutesRemain(ServerVersion version, List<ServerName> remainingServers) implements ServerWarning {
        @Override
        public String text() {
            String howToCheck = ServerFact.CONFIG_DIGEST.isTrueFor(version)
                    ? "`stretchc verify` lists the servers with an outdated configuration (IV108)."
                    : "nats-server " + version + " does not report its configuration, so check the files on "
                            + Messages.quoteAll(remainingServers) + ".";
            return Messages.format("""
                A server with a configured route to a removed server keeps logging connection errors. Reload it with
                the output of `stretchc compile`. %s""", howToCheck);
        }
    }

    record ReplacedServerMustStayDown(ServerName server) implements ServerWarning {
        @Override
        public String text() {
            return Messages.format("""
                Do not start `%s` again: its data is outdated, and the meta group rejects its name. Delete its store
                before you reuse the host.""", server);
        }
    }

    record EffectUnknown(List<String> settings) implements ServerWarning {
        @Override
        public String text() {
            return Messages.format("""
                The effect of the change of %s on streams and consumers has not been measured. Back up the streams first with
                `stretchc backup`.""", settings);
        }
    }

    record ReloadMayBeInsufficient(List<ServerName> servers, List<UncheckedChange> changes) implements ServerWarning {
        /** A change that needs a restart, and that servers do not report. */
        public enum UncheckedChange {
            LEAF_NODE_ACCESS,
            LAST_GLOBAL_MAPPING
        }

        @Override
        public String text() {
            String unchecked =
                    changes.stream().map(ReloadMayBeInsufficient::describe).collect(Collectors.joining(", or "));
            return Messages.format("""
                A reload may not be enough for %s, whose earlier [configuration is|configurations are] unknown. Not
                checked: whether the topology also %s. To check that, pass what the servers run with `--from OLD`.
                To restart them instead, run `stretchc plan --restart TOPOLOGY`.""", servers, unchecked);
        }

        private static String describe(UncheckedChange change) {
            return switch (change) {
                case LEAF_NODE_ACCESS ->
                    "changes permissions, stream imports or mappings that connected leaf nodes use";
                case LAST_GLOBAL_MAPPING -> "removes the last mapping of the global account";
            };
        }
    }
}
