package io.stretchc.recovery.plan.warning;

import io.stretchc.language.topology.ServerName;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.steps.StreamId;
import java.util.List;

/** Servers and streams that the planner could not see. */
public sealed interface ObservationWarning extends PlanWarning {
    record AccountsWithoutCredentials(List<String> accounts, boolean needsEarlierSnapshot)
            implements ObservationWarning {
        @Override
        public String text() {
            String unlisted = needsEarlierSnapshot
                    ? " Streams and consumers there that have no surviving replica cannot be listed. To name"
                            + " them, pass a snapshot from before the loss with `--since`."
                    : "";
            return Messages.format("""
                No credentials were found for %s [account|accounts] (%s), so this plan changes streams there only
                through the system account.%s""", accounts.size(), accounts, unlisted);
        }
    }

    record OtherMembersUnreachable(List<ServerName> members) implements ObservationWarning {
        @Override
        public String text() {
            return Messages.format("""
                %s [is|are] also unreachable, and this plan does not remove [it|them]. If possible, start [it|them]
                first.""", members);
        }
    }

    record StreamsAwaitMembers(List<ServerName> members, String command) implements ObservationWarning {
        @Override
        public String text() {
            return Messages.format("""
                Streams with a replica on %s can stay under-replicated or unavailable after this plan, and `verify` reports
                them. When [that server is|those servers are] up, run %s to repair them.""", members, command);
        }
    }

    /**
     * Streams that only the meta leader could list.
     *
     * @param mayBeOutvoted whether the servers that take the places of lost peers can be a majority of such a stream
     */
    record StreamsOnUnreachableMembersUnlisted(List<ServerName> members, boolean mayBeOutvoted)
            implements ObservationWarning {
        @Override
        public String text() {
            String consequence = mayBeOutvoted
                    ? "If most replicas of such a stream are lost, it can come back EMPTY, which DISCARDS its remaining"
                            + " messages. To rule that out, start the servers that are not lost, and create a new plan."
                    : "They keep their messages, and the next plan recovers them.";
            return Messages.format("""
                This plan cannot detect undeclared streams whose only surviving replicas are on %s. %s""", members, consequence);
        }
    }

    record ServersAssumedNotJoined(List<ServerName> servers) implements ObservationWarning {
        @Override
        public String text() {
            return Messages.format("""
                This plan assumes that %s never joined the cluster: without a meta leader, only the number of peers
                is known. Check this before you approve. If a server did join, start it, or add it to `--lost` if it
                is permanently lost.""", servers);
        }
    }

    record ServersNotJoined(List<ServerName> servers) implements ObservationWarning {
        @Override
        public String text() {
            return Messages.format("""
                %s [is|are] not in the meta group: new, or removed by an earlier failover. This plan does not add
                [it|them]; `stretchc plan TOPOLOGY` does afterwards.""", servers);
        }
    }

    record ConnectedClusterUnseen(List<ServerName> servers) implements ObservationWarning {
        @Override
        public String text() {
            return Messages.format("""
                %s [is|are] not in this topology, so stretchc can probe only the gateway addresses, and cannot fence
                [it|them]. A cluster that is partitioned keeps acknowledging writes. Before you attest the loss, confirm
                with that cluster's topology that `status` does not reach [this server|these servers].""", servers);
        }
    }

    record ConnectedClusterFailover() implements ObservationWarning {
        @Override
        public String text() {
            return Messages.joinLines("""
                To restore writes to a lost stream of another cluster after this plan, give its subjects to a stream
                in this topology, such as its mirror without the `mirror` key. The next plan then says how to release
                them.""");
        }
    }

    record StreamsMayBeInUnreachableCluster(List<StreamId> streams, List<String> peers) implements ObservationWarning {
        @Override
        public String text() {
            return Messages.format("""
                This plan leaves %s as [it is|they are]. No reachable server has a replica, but %s may: do not delete
                or restore anything.""", streams, peers);
        }
    }

    /** Carries the gaps as every command displays them. */
    record ObservationGaps(List<String> gaps) implements ObservationWarning {
        @Override
        public String text() {
            String others = gaps.size() == 1 ? "" : "; and " + (gaps.size() - 1) + " more";
            return Messages.format("""
                Part of the cluster could not be inspected, and is not covered by this plan (%s%s). Fix this, then
                create a new plan.""", gaps.get(0), others);
        }
    }

    record StreamStateUnknown(StreamId stream) implements ObservationWarning {
        @Override
        public String text() {
            return Messages.format("""
                The state of stream `%s` is unknown, because no reachable server has a replica. Check it after this
                plan.""", stream);
        }
    }

    record MissingStreamsUnknown(List<StreamId> streams) implements ObservationWarning {
        @Override
        public String text() {
            return Messages.format("""
                The state of %s is unknown, because no reachable server has a replica. Check [it|them] after this
                plan.""", streams);
        }
    }

    record StreamsUnlisted() implements ObservationWarning {
        @Override
        public String text() {
            return Messages.joinLines("""
                Undeclared streams that were stored only on the lost servers cannot be detected until a meta leader
                is elected. They come back EMPTY or stay unavailable. To restore them, create the plan with
                `--backups DIR`.""");
        }
    }
}
