package io.stretchc.recovery.plan.warning;

import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.ServerVersion;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.steps.StreamId;
import java.util.List;

/** What is left to the operator or to a later plan. */
public sealed interface FollowUpWarning extends PlanWarning {
    record PlacementAwaitsFailback(List<StreamId> streams) implements FollowUpWarning {
        @Override
        public String text() {
            return Messages.format(
                    "%s [gets its|get their] declared placement and replicas only with the failback.", streams);
        }
    }

    record CreationAwaitsFailback(List<StreamId> streams) implements FollowUpWarning {
        @Override
        public String text() {
            return Messages.format(
                    "%s cannot be created before the failback, because too few servers are left.", streams);
        }
    }

    record IncreaseGenerationsAfterRebuild() implements FollowUpWarning {
        @Override
        public String text() {
            return "After this plan, increase `generation` by one for each rebuilt server in the topology.";
        }
    }

    record OnlyServersChange(ServerName unreachable) implements FollowUpWarning {
        @Override
        public String text() {
            return Messages.format("""
                This plan changes only the configurations of servers, because `%s` is unreachable. Afterwards, run
                `stretchc plan TOPOLOGY` for the rest. If that server is lost, use `stretchc plan --lost %s TOPOLOGY`
                instead.""", unreachable, unreachable);
        }
    }

    record NextPlanCreatesStreams(List<StreamId> streams) implements FollowUpWarning {
        @Override
        public String text() {
            return Messages.format(
                    "%s [does|do] not exist yet. A later stage creates [it|them], or else `stretchc plan TOPOLOGY`.",
                    streams);
        }
    }

    record DamageRemains(List<StreamId> streams) implements FollowUpWarning {
        @Override
        public String text() {
            return Messages.format("""
                This plan does not repair the damaged replicas of %s, so its verification will fail. Afterwards, run
                `stretchc plan TOPOLOGY`.""", streams);
        }
    }

    record ServersStayDrained(List<ServerName> servers) implements FollowUpWarning {
        @Override
        public String text() {
            return Messages.format(
                    "%s [stays|stay] drained. After the maintenance, end the drain with `stretchc plan TOPOLOGY`.",
                    servers);
        }
    }

    record ArbiterStays(ServerName arbiter) implements FollowUpWarning {
        @Override
        public String text() {
            return Messages.format("""
                Keep arbiter `%s` running until the failback removes it. Only one server survives, and the meta
                group needs a second peer to create or change streams and consumers.""", arbiter);
        }
    }

    record RemoveArbitersAfterOutage(String command) implements FollowUpWarning {
        @Override
        public String text() {
            return Messages.format("""
                Keep the arbiters running until the outage ends. Then rejoin the servers and remove the arbiters
                with %s.""", command);
        }
    }

    record MoveBackAfterFallback(List<ServerName> unreachable, String failoverCommand) implements FollowUpWarning {
        @Override
        public String text() {
            return Messages.format("""
                When %s [is|are] up again, move the streams back with `stretchc plan TOPOLOGY`. If the loss is
                permanent, run %s.""", unreachable, failoverCommand);
        }
    }

    record CreateStreamAfterFailover(StreamId stream, String command) implements FollowUpWarning {
        @Override
        public String text() {
            return Messages.format(
                    "Stream `%s` does not exist, and the failover cannot create it. Afterwards, run %s again.",
                    stream, command);
        }
    }

    record PlanFailoverAfterStart(String lostScope) implements FollowUpWarning {
        @Override
        public String text() {
            return Messages.format("""
                The cluster may have no quorum without %s. After this plan, run the same `plan` command again to
                plan what is left of the failover.""", lostScope);
        }
    }

    record MoveBackAfterMaintenance() implements FollowUpWarning {
        @Override
        public String text() {
            return Messages.joinLines("""
                Run `stretchc ok-to-stop` before you stop the servers. After the maintenance, move streams and
                leaders back with `stretchc plan TOPOLOGY`.""");
        }
    }

    record DeclaredServersMissing(List<ServerName> servers) implements FollowUpWarning {
        @Override
        public String text() {
            return Messages.format("%s After this plan, run `stretchc plan TOPOLOGY` for the next step.", problem());
        }

        /** Returns the problem without the remedy, for a refusal that has another. */
        public String problem() {
            return Messages.format(
                    "%s [is|are] declared, but unreachable, removed from the meta group, or replaced by a stand-in.",
                    servers);
        }
    }

    record IncreaseGenerationAfterReplacement(ServerName server) implements FollowUpWarning {
        @Override
        public String text() {
            return Messages.format("After this plan, increase `generation` of `%s` by one in the topology.", server);
        }
    }

    record RemoveReplacedServerFromTopology(ServerName server, ServerName successor, List<String> inheritedTags)
            implements FollowUpWarning {
        @Override
        public String text() {
            String tagAdvice = inheritedTags.isEmpty()
                    ? ""
                    : ", and give " + Messages.quote(successor) + " the tags " + Messages.quoteAll(inheritedTags);
            return Messages.format("After this plan, remove `%s` from the topology%s.", server, tagAdvice);
        }
    }

    record SetVersionAfterUpgrade(ServerVersion target) implements FollowUpWarning {
        @Override
        public String text() {
            return Messages.format("After this plan, set `server_version: %s` in the topology and compile it.", target);
        }
    }
}
