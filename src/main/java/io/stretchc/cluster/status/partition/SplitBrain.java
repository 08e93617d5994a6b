package io.stretchc.cluster.status.partition;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonProperty;
import io.stretchc.cluster.status.DisplayedNames;
import io.stretchc.cluster.status.StreamMigration;
import io.stretchc.language.topology.ServerName;
import io.stretchc.platform.text.Messages;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Partitions of one cluster that have diverged. When they reconnect, one side discards messages that it acknowledged.
 *
 * @param streams the streams that accept writes on more than one side, as {@code ACCOUNT/NAME}
 */
public record SplitBrain(
        @JsonProperty("sides") List<Side> sides,
        @JsonProperty("streams") List<String> streams,
        @JsonIgnore Origin origin) {

    /** How the sides came about, which decides the way out. */
    public enum Origin {
        /** Parts of one cluster were cut off from each other. */
        PARTITION,
        /** Only replaced streams of a lost cluster accept writes. They are parked with their messages on reconnection. */
        REPLACED_STREAMS,
        /** The topology adds a cluster that already runs, without gateways. */
        UNCONNECTED_CLUSTER
    }

    public SplitBrain(List<Side> sides, List<String> streams) {
        this(sides, streams, Origin.PARTITION);
    }

    /**
     * The servers of one partition.
     *
     * @param metaLeader null if this side has no meta leader with a quorum
     * @param lost whether another side has failed over from this one
     */
    public record Side(
            @JsonProperty("servers") List<Server> servers,
            @JsonProperty("meta_leader") @Nullable ServerName metaLeader,
            @JsonProperty("lost") boolean lost) {
        private List<String> names() {
            return servers.stream()
                    .map(s -> s.name().text() + (s.standIn() ? " (stand-in)" : ""))
                    .toList();
        }
    }

    /**
     * A running server.
     *
     * @param host null for a standby server, and for one that the topology does not declare
     * @param store the store directory; null in the same cases
     */
    public record Server(
            @JsonProperty("name") ServerName name,
            @JsonProperty("stand_in") boolean standIn,
            @JsonProperty("host") @Nullable String host,
            @JsonProperty("store") @Nullable String store) {
        private String location() {
            return host == null || store == null
                    ? Messages.quote(name)
                    : Messages.format("`%s` (host `%s`, store `%s`)", name, host, store);
        }
    }

    /** Returns the impact, as a sentence. */
    public String impact() {
        if (origin == Origin.UNCONNECTED_CLUSTER) {
            return "When gateways merge the meta groups, the streams that the new meta leader does not know are deleted.";
        }
        if (origin == Origin.REPLACED_STREAMS) {
            return Messages.format("""
                    %s [stream was|streams were] replaced, but still [accepts|accept] writes in the lost cluster (%s).
                    Consumers of the replacement do not get those messages.""", streams.size(), DisplayedNames.list(streams));
        }
        if (streams.isEmpty()) {
            return "Acknowledged messages can be lost when the sides reconnect.";
        }
        return Messages.format("""
                Data is at risk: %s [stream accepts|streams accept] writes on both sides (%s).""", streams.size(), DisplayedNames.list(streams));
    }

    /** Returns the cause, without a final full stop. */
    public String cause() {
        List<String> lost =
                lostSides().stream().flatMap(side -> side.names().stream()).toList();
        return lost.isEmpty()
                ? "the cluster runs as separate sides: "
                        + sides.stream()
                                .map(side -> DisplayedNames.list(side.names()))
                                .collect(Collectors.joining(" | "))
                : "servers that were declared lost are running behind a partition: " + DisplayedNames.list(lost);
    }

    /** Returns what the operator must do before the network is repaired. */
    public String advice() {
        if (origin == Origin.UNCONNECTED_CLUSTER) {
            return StreamMigration.INTO_SUPER_CLUSTER;
        }
        List<Side> lost = lostSides();
        if (origin == Origin.REPLACED_STREAMS) {
            return "Repair the network, or stop the servers of the lost cluster and keep their stores. Either way, the"
                    + " replaced streams are parked with all their messages when it reconnects.";
        }
        String instruction = lost.isEmpty()
                ? "Choose the side to keep, then stop every server of the other side"
                : "First stop "
                        + lost.stream()
                                .flatMap(side -> side.servers().stream())
                                .map(Server::location)
                                .collect(Collectors.joining(", "));
        return Messages.format("""
                Do not repair the network yet: when the sides reconnect, one of them deletes messages that it
                acknowledged. %s. Keep them stopped and back up their stores; `stretchc salvage` recovers messages
                from a store backup. Only then repair the network.""", instruction);
    }

    /** Returns the message with which a command refuses to act on this cluster. */
    public String refusal() {
        return "split-brain: " + cause() + "\n\n" + impact() + " " + advice();
    }

    private List<Side> lostSides() {
        return sides.stream().filter(Side::lost).toList();
    }
}
