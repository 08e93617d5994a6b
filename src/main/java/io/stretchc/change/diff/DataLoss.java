package io.stretchc.change.diff;

import io.stretchc.change.diff.Warning.Kind;
import io.stretchc.cluster.status.StreamMigration;
import io.stretchc.compiler.compile.SettingChange;
import io.stretchc.language.topology.ServerName;
import io.stretchc.platform.text.Messages;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** A change that deletes data, or makes it unavailable. */
public sealed interface DataLoss extends CriticalWarning {
    /** nats-server would delete streams, or no longer serve them. */
    record StreamsEndangered(StreamsAtRisk risk) implements DataLoss {
        @Override
        public Kind kind() {
            return Kind.STREAMS;
        }

        @Override
        public String impact() {
            return risk.impact();
        }

        @Override
        public String detail() {
            return risk.cause() + " " + risk.remedy();
        }

        @Override
        public String idPrefix() {
            return "streams-at-risk";
        }

        @Override
        public List<?> facts() {
            return List.of(risk.change().name(), risk.affected());
        }

        @Override
        public Set<String> causingKeys() {
            return risk.change().causingKeys();
        }
    }

    /**
     * Servers lose the key with which their stores are encrypted, and no plan can refill them.
     *
     * @param obstacle why not, and the way out, in sentences
     */
    record EncryptionKeyLost(List<ServerName> servers, String obstacle) implements DataLoss {
        @Override
        public Kind kind() {
            return Kind.STREAMS;
        }

        @Override
        public String impact() {
            return "The encrypted data on " + Messages.quoteAfterNoun("server", servers) + " would become unreadable.";
        }

        @Override
        public String detail() {
            return "The JetStream encryption key is removed or replaced, and nats-server cannot convert a store, also not with `prev_key`. "
                    + obstacle;
        }

        @Override
        public String idPrefix() {
            return "encryption-key";
        }

        @Override
        public List<?> facts() {
            return servers;
        }

        @Override
        public Set<String> causingKeys() {
            return Set.of("extra");
        }
    }

    /** The cluster gets another name. */
    record ClusterRenamed(String before, String after) implements DataLoss {
        @Override
        public Kind kind() {
            return Kind.CLUSTER_NAME;
        }

        @Override
        public String impact() {
            return "Existing streams could no longer get new replicas.";
        }

        @Override
        public String detail() {
            return Messages.format("""
                    The cluster name changes from `%s` to `%s`, but existing streams stay assigned to the old name. Keep
                    the name. To change it,""", before, after) + " " + StreamMigration.TO_NEW_CLUSTER;
        }

        @Override
        public String idPrefix() {
            return "cluster-name";
        }

        @Override
        public List<?> facts() {
            return List.of(before, after);
        }

        @Override
        public Set<String> causingKeys() {
            return Set.of("cluster");
        }
    }

    /** Servers of a super-cluster get another cluster. */
    record ServersChangeCluster(List<ServerName> servers, String before, String after) implements DataLoss {
        @Override
        public Kind kind() {
            return Kind.CLUSTER_NAME;
        }

        @Override
        public String impact() {
            return "The replicas on " + Messages.quoteAfterNoun("server", servers) + " would become unavailable.";
        }

        @Override
        public String detail() {
            return Messages.format("""
                    A server cannot change its cluster, here from `%s` to `%s`. Keep `cluster: %s`. To move capacity or
                    to rename a cluster, add servers with new names, change the placements, and then remove the old
                    servers.""", before, after, before);
        }

        @Override
        public String idPrefix() {
            return "cluster-name";
        }

        @Override
        public List<?> facts() {
            return List.of(servers, before, after);
        }

        @Override
        public Set<String> causingKeys() {
            return Set.of("cluster", "sites", "servers");
        }
    }

    /** Identical new limits may delete messages of these streams, each given as {@code account/name}. */
    record StreamLimitsLowered(List<String> streams, List<SettingChange> changes) implements DataLoss {
        @Override
        public Kind kind() {
            return Kind.LIMITS;
        }

        @Override
        public String impact() {
            return "Messages of " + Messages.quoteAfterNoun("stream", streams) + " may be permanently deleted.";
        }

        @Override
        public String detail() {
            String values = changes.stream().map(SettingChange::describe).collect(Collectors.joining(", "));
            return Messages.format("""
                    Retention is reduced: %s. When you apply this change, nats-server immediately deletes every message
                    that the new settings do not retain. To keep a copy, back up the stream first with `stretchc backup`.""", values);
        }

        @Override
        public String idPrefix() {
            return "message-deletion";
        }

        @Override
        public List<?> facts() {
            return List.of(
                    streams,
                    changes.stream()
                            .map(c -> List.of(c.name(), c.before(), c.after()))
                            .toList());
        }

        @Override
        public Set<String> causingKeys() {
            return changes.stream().map(SettingChange::name).collect(Collectors.toSet());
        }
    }

    /** Streams, each given as {@code account/name}, are declared absent. */
    record StreamsDeleted(List<String> streams) implements DataLoss {
        @Override
        public Kind kind() {
            return Kind.DELETION;
        }

        @Override
        public String impact() {
            return "All messages and consumers of " + Messages.quoteAfterNoun("stream", streams)
                    + " will be permanently deleted.";
        }

        @Override
        public String detail() {
            return "The topology has `state: absent`. To keep a copy, run `stretchc backup` first.";
        }

        @Override
        public String idPrefix() {
            return "stream-deletion";
        }

        @Override
        public List<?> facts() {
            return streams;
        }

        @Override
        public Set<String> causingKeys() {
            return Set.of("state");
        }
    }

    /** Consumers of a stream, which is given as {@code account/name}, are deleted or recreated. */
    record ConsumerPositionsLost(String stream, List<ConsumerChange> consumers) implements DataLoss {
        @Override
        public Kind kind() {
            return Kind.DELETION;
        }

        @Override
        public String impact() {
            List<String> names = consumers.stream().map(ConsumerChange::name).toList();
            return Messages.format("On stream `%s`, %s will lose [its position|their positions].", stream, names);
        }

        @Override
        public String detail() {
            return Messages.joinLines("""
                    A consumer is deleted if it has `state: absent`, and recreated if nats-server cannot update a changed
                    setting. A recreated consumer starts again from its `deliver_policy`. To keep a position, revert the change.""");
        }

        @Override
        public String idPrefix() {
            return "consumer-position";
        }

        @Override
        public List<?> facts() {
            return List.of(stream, ConsumerChange.facts(consumers));
        }

        @Override
        public Set<String> causingKeys() {
            return Set.of("consumers");
        }

        @Override
        public List<String> streams() {
            return List.of(stream);
        }
    }

    /** Consumers of an interest stream, which is given as {@code account/name}, get narrower filters. */
    record InterestNarrowed(String stream, List<ConsumerChange> consumers) implements DataLoss {
        @Override
        public Kind kind() {
            return Kind.LIMITS;
        }

        @Override
        public String impact() {
            return Messages.format("Messages of stream `%s` may be permanently deleted.", stream);
        }

        @Override
        public String detail() {
            return Messages.format(
                    """
        The stream keeps only messages that a consumer needs, and %s [loses|lose] subjects. To keep the messages, let
        them be processed first.""", consumers.stream().map(ConsumerChange::name).toList());
        }

        @Override
        public String idPrefix() {
            return "message-deletion";
        }

        @Override
        public List<?> facts() {
            return List.of(stream, ConsumerChange.facts(consumers));
        }

        @Override
        public Set<String> causingKeys() {
            return Set.of("consumers");
        }

        @Override
        public List<String> streams() {
            return List.of(stream);
        }
    }
}
