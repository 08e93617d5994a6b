package io.stretchc.recovery.plan.warning;

import io.stretchc.cluster.status.placement.DeclaredStreamIndex;
import io.stretchc.language.topology.ServerName;
import io.stretchc.platform.text.ByteCounts;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.steps.ShellWord;
import io.stretchc.recovery.steps.StreamId;
import io.stretchc.recovery.steps.UnsafeMove;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.stream.Collectors;

/** Where replicas are when a plan is done, and what moving them takes. */
public sealed interface PlacementWarning extends PlanWarning {
    /** Has no command if the move of one of the streams would be an {@link UnsafeMove}. */
    record HomeUnknown(List<StreamId> streams, List<String> spreadingTags, boolean isMoveUnsafe)
            implements PlacementWarning {
        @Override
        public String text() {
            String alternative = isMoveUnsafe ? "" : ", or run " + editCommand(streams, spreadingTags);
            return Messages.format("""
                %s may have been moved by an earlier failover or drain. [It is|They are] not in the topology and the
                original placement is unknown, so this plan does not move [it|them] back. Declare [it|them] in the
                topology%s.""", streams, alternative);
        }
    }

    /**
     * The streams are listed in the order of the map.
     *
     * @param unsafeToMove those that must get no command, as {@link UnsafeMove} decides
     */
    record ManualFailbackNeeded(Map<StreamId, List<String>> tagsToRestore, Set<StreamId> unsafeToMove)
            implements PlacementWarning {
        @Override
        public String text() {
            String commands = tagsToRestore.entrySet().stream()
                    .map(entry -> unsafeToMove.contains(entry.getKey())
                            ? Messages.format(
                                    "declare `%s` with the tags %s and apply that", entry.getKey(), entry.getValue())
                            : editCommand(List.of(entry.getKey()), entry.getValue()))
                    .collect(Collectors.joining(", "));
            return Messages.format("""
                A failback will not move %s back, because [it is|they are] not in the topology. After the failback,
                restore the placement manually: %s.""", tagsToRestore.keySet(), commands);
        }
    }

    /** Carries the problem of the refusal that a failover would get for the same move. */
    record StorageMayBeInsufficient(String shortage) implements PlacementWarning {
        @Override
        public String text() {
            return Messages.format("%s Free up storage first, or the move may fail.", shortage);
        }
    }

    /**
     * Streams move to other clusters.
     *
     * @param bytes what the gateways carry: every new replica copies the whole stream from its old leader
     */
    record GatewayTransfer(List<StreamId> streams, String from, String to, long bytes) implements PlacementWarning {
        @Override
        public String text() {
            return Messages.format("""
                    Moving %s from cluster `%s` to `%s` sends about %s (%s bytes) through the gateways, because each new
                    replica copies all messages. Writes pause for some seconds when the leader changes.""", streams, from, to, ByteCounts.formatMegabytes(bytes), bytes);
        }
    }

    record MovesWithLimitsRetention(StreamId stream) implements PlacementWarning {
        @Override
        public String text() {
            return Messages.format("""
                    Interest stream `%s` has limits retention while it moves, because its new replicas would otherwise
                    discard messages. Meanwhile, acknowledged messages stay, and count towards its limits.""", stream);
        }
    }

    record InterestStreamsChangeCluster(List<StreamId> streams, boolean canChangeRetention)
            implements PlacementWarning {
        @Override
        public String text() {
            String remedy = canChangeRetention
                    ? "To keep them, set `retention: limits` in this change, and `interest` again in the next one."
                    : "To keep them, stop the publishers and let the consumers finish first.";
            return Messages.format("""
                    %s can lose messages that are published during the move, because the new replicas of an interest
                    stream discard messages until its consumers have moved too. %s""", streams, remedy);
        }
    }

    record LargeTransfer(long gigabytes) implements PlacementWarning {
        @Override
        public String text() {
            return Messages.format(
                    "Moving streams transfers up to %s GB between servers. Check that the network has the capacity.",
                    gigabytes);
        }
    }

    record StreamsMayStayInOneSite(List<StreamId> streams) implements PlacementWarning {
        @Override
        public String text() {
            return Messages.format("""
                %s may stay in one site, and would be lost with it. The other site has too little storage, or no tag
                that tells its servers apart. Free up storage or give each site a `dc`, then run `stretchc plan
                --rebalance TOPOLOGY`.""", streams);
        }
    }

    record QuorumsMayStayInOneSite(List<StreamId> streams) implements PlacementWarning {
        @Override
        public String text() {
            return Messages.format("""
                %s may keep a quorum in one site, and would reject writes without it. The servers of the other sites
                have too little storage, or no tags that select them. Free up storage, or give each site a `dc` and
                each server its own unique tag. Then run `stretchc plan TOPOLOGY`.""", streams);
        }
    }

    record TemporaryTagsKept(ServerName server, List<String> tags) implements PlacementWarning {
        @Override
        public String text() {
            return Messages.format("""
                `%s` keeps the temporary tags %s, because streams still need them. Run `stretchc plan TOPOLOGY`
                again when all servers are up.""", server, tags);
        }
    }

    record HomeTooSmall(List<StreamId> streams) implements PlacementWarning {
        @Override
        public String text() {
            return Messages.format("""
                %s will not move back, because [its|their] placement has too few servers. Give more servers its
                tags, or end the drain of those that have them.""", streams);
        }
    }

    record TemporaryTagsAdded(SortedMap<ServerName, List<String>> tagsByServer) implements PlacementWarning {
        @Override
        public String text() {
            String servers = tagsByServer.entrySet().stream()
                    .map(entry -> Messages.quote(entry.getKey()) + " (" + Messages.quoteAll(entry.getValue()) + ")")
                    .collect(Collectors.joining(", "));
            return Messages.format("""
                Temporary tags are added to %s, but not to the topology. Do not redeploy compiled configurations
                there until the streams have moved back. Meanwhile, `verify` reports the tags, and new streams may
                be placed on these servers.""", servers);
        }
    }

    record StreamStaysOnStandIns(StreamId stream) implements PlacementWarning {
        @Override
        public String text() {
            return Messages.format("""
                Stream `%s` stays on the stand-ins, because no surviving placement has enough servers. Keep the
                stand-ins running until the failback.""", stream);
        }
    }

    record ReplicasNotMovedBack(List<StreamId> streams) implements PlacementWarning {
        @Override
        public String text() {
            return Messages.format("""
                Replicas of %s move to other servers of the same placement, and are not moved back. Afterwards,
                spread them again with `stretchc plan --rebalance TOPOLOGY`.""", streams);
        }
    }

    record UnsettledStreamsNotRebalanced(List<StreamId> streams) implements PlacementWarning {
        @Override
        public String text() {
            return Messages.format("""
                %s [is|are] left alone until [it is|they are] fully replicated, with all consumers. `stretchc
                status` shows what is missing.""", streams);
        }
    }

    record ConfinedStreamsNotRebalanced(List<StreamId> streams) implements PlacementWarning {
        @Override
        public String text() {
            return Messages.format("""
                %s [stays|stay] in one site: no server of another has enough storage, and tags that tell it apart.""", streams);
        }
    }

    record LeadersNotRebalanced(long streamsWithoutCredentials) implements PlacementWarning {
        @Override
        public String text() {
            return Messages.format(
                    "The leaders of %s [stream|streams] cannot be moved without the credentials of their accounts.",
                    streamsWithoutCredentials);
        }
    }

    /** Returns the command that gives streams these tags, with a placeholder for the name if there are several. */
    private static String editCommand(List<StreamId> streams, List<String> tags) {
        String name = streams.size() == 1 ? ShellWord.quote(streams.get(0).name()) : "NAME";
        String options = DeclaredStreamIndex.toTagOptions(tags);
        return "`nats stream edit " + name + " " + options + "`";
    }
}
