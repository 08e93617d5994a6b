package io.stretchc.cluster.safety;

import io.stretchc.cluster.safety.Rejection.Cause;
import io.stretchc.cluster.snapshot.AccountState;
import io.stretchc.cluster.snapshot.AccountTier;
import io.stretchc.cluster.snapshot.AssetLimits;
import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.ConsumerState;
import io.stretchc.cluster.snapshot.JetStreamLimits;
import io.stretchc.cluster.snapshot.ParsedConsumerConfig;
import io.stretchc.cluster.snapshot.ParsedStreamConfig;
import io.stretchc.cluster.snapshot.ServerLimits;
import io.stretchc.cluster.snapshot.ServerState;
import io.stretchc.cluster.snapshot.SettingCeilings;
import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.compiler.check.VersionedRules;
import io.stretchc.compiler.check.VersionedRules.Violation;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.ServerVersion;
import io.stretchc.language.topology.Topology;
import io.stretchc.platform.text.Messages;
import io.stretchc.platform.text.StreamPath;
import io.stretchc.release.ServerFact;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Predicts which streams and consumers a server will not load when it starts, whoever has created them. It checks each
 * against the rules of its version and against its limits, as if it were new, and keeps the data of those that fail
 * without serving them. A reload checks nothing, so a lower limit does its harm only at the next restart.
 *
 * <p>{@code max_streams} applies only to requests (2.9 to 2.15). The storage limits of a server are left to the
 * planner, which also knows how a server derives them.
 */
public final class LoadCheck {
    /** The version and the limits with which a server starts. */
    public record Start(ServerName server, ServerVersion version, ServerLimits limits) {}

    private final ClusterSnapshot snapshot;
    private final JetStreamLimits accounts;

    public LoadCheck(Topology topology, ClusterSnapshot snapshot) {
        this.snapshot = snapshot;
        accounts = new JetStreamLimits(topology, snapshot);
    }

    /** Checks everything of which the server has a replica. */
    public List<Rejection> findRejections(Start start) {
        List<StreamState> hosted = snapshot.streams().stream()
                .filter(stream -> stream.config().isKnown() && isOn(start.server(), stream))
                .toList();
        var rejections = new ArrayList<Rejection>();
        for (StreamState stream : hosted) {
            rejections.addAll(checkStream(start, stream));
            List<ConsumerState> consumers = stream.consumers().stream()
                    .filter(consumer -> isOn(start.server(), consumer))
                    .toList();
            consumers.forEach(consumer -> rejections.addAll(checkConsumer(start, stream, consumer)));
            checkConsumerCount(start, stream, consumers.size()).ifPresent(rejections::add);
        }
        checkHaAssets(start, hosted).ifPresent(rejections::add);
        return rejections;
    }

    private static boolean isOn(ServerName server, StreamState stream) {
        return stream.replicaOn(server).isPresent() || stream.members().stream().anyMatch(member -> member.is(server));
    }

    private static boolean isOn(ServerName server, ConsumerState consumer) {
        return consumer.members().stream().anyMatch(member -> member.is(server))
                || (consumer.live() != null && consumer.live().leader().equals(server));
    }

    /** Checks a stream without its consumers. */
    public List<Rejection> checkStream(Start start, StreamState stream) {
        String subject = "stream " + Messages.quote(pathOf(stream));
        ParsedStreamConfig config = stream.config().parsed();
        Optional<String> ofAccount = SettingCeilings.explainExcess(config, limitsOf(stream))
                .or(() -> explainMissingTier(stream))
                .or(() -> explainQuotas(start, stream, config));
        return concat(
                checkVersion(
                        start,
                        stream,
                        subject,
                        rules -> rules.checkStream(stream.config().json())),
                ofAccount.map(clause -> new Rejection(Cause.ACCOUNT_LIMIT, subject, clause)),
                SettingCeilings.explainExcess(config, start.limits())
                        .map(clause -> new Rejection(Cause.SERVER_LIMIT, subject, clause)));
    }

    public List<Rejection> checkConsumer(Start start, StreamState stream, ConsumerState consumer) {
        String subject = "consumer " + Messages.quote(pathOf(stream) + "/" + consumer.name());
        ParsedConsumerConfig config = consumer.parsedConfig();
        int replicas = consumer.replicas() == 0 ? stream.config().replicas() : consumer.replicas();
        return concat(
                checkVersion(start, stream, subject, rules -> rules.checkConsumer(consumer.json())),
                SettingCeilings.explainExcess(config, accounts.assetLimits(stream.account(), replicas))
                        .map(clause -> new Rejection(Cause.ACCOUNT_LIMIT, subject, clause)),
                SettingCeilings.explainExcess(config, start.limits())
                        .map(clause -> new Rejection(Cause.SERVER_LIMIT, subject, clause)));
    }

    private static List<Rejection> concat(
            List<Rejection> ofVersion, Optional<Rejection> ofAccount, Optional<Rejection> ofServer) {
        return Stream.of(ofVersion.stream(), ofAccount.stream(), ofServer.stream())
                .flatMap(Function.identity())
                .toList();
    }

    /**
     * A setting that seems to be wrong on every version that serves it shows a rule to be stricter than nats-server,
     * and must not block the cluster.
     */
    private List<Rejection> checkVersion(
            Start start, StreamState stream, String subject, Function<VersionedRules, List<Violation>> check) {
        List<ServerVersion> serving = stream.live().replicas().stream()
                .flatMap(replica -> snapshot.server(replica.server()).stream())
                .map(ServerState::version)
                .distinct()
                .toList();
        if (serving.equals(List.of(start.version()))) {
            return List.of();
        }
        return check.apply(new VersionedRules(start.version())).stream()
                .filter(violation -> serving.isEmpty()
                        || serving.stream()
                                .anyMatch(version -> !concern(check.apply(new VersionedRules(version)), violation)))
                .map(violation -> new Rejection(Cause.VERSION, subject, violation.clause()))
                .toList();
    }

    private static boolean concern(Collection<Violation> violations, Violation other) {
        return violations.stream().anyMatch(violation -> violation.setting().equals(other.setting()));
    }

    private Optional<String> explainMissingTier(StreamState stream) {
        int replicas = stream.config().replicas();
        return accounts.account(stream.account())
                .filter(account -> !account.tiers().isEmpty() && !account.allowsReplicas(replicas))
                .map(account -> "its account has no tier R" + replicas);
    }

    /**
     * A server charges the stream that it loads for one replica, and the other streams of the account for all of
     * theirs. A stream without {@code max_bytes} needs one byte.
     */
    private Optional<String> explainQuotas(Start start, StreamState stream, ParsedStreamConfig config) {
        Optional<AccountTier> tier = accounts.account(stream.account())
                .flatMap((AccountState account) -> account.tierFor(config.replicas()));
        if (tier.isEmpty() || ServerFact.STREAMS_LOAD_BEYOND_QUOTAS.isTrueFor(start.version())) {
            return Optional.empty();
        }
        long limit = tier.get().maxBytes(config.storage());
        long reserved = tier.get().reservedBesides(stream) + Math.max(1, config.maxBytes());
        if (limit != AccountTier.UNLIMITED && reserved > limit) {
            return Optional.of(Messages.format(
                    "with it, the account needs %s bytes of %s storage, and the limit is %s",
                    reserved, config.storage(), limit));
        }
        return SettingCeilings.explainExcess(
                "max_consumers", config.maxConsumers(), limitsOf(stream).maxConsumers());
    }

    private Optional<Rejection> checkConsumerCount(Start start, StreamState stream, int count) {
        long limit = limitsOf(stream).maxConsumers();
        if (limit == 0 || count <= limit || ServerFact.CONSUMERS_LOAD_BEYOND_LIMIT.isTrueFor(start.version())) {
            return Optional.empty();
        }
        return Optional.of(new Rejection(
                Cause.ACCOUNT_LIMIT,
                "some consumers of " + Messages.quote(pathOf(stream)),
                Messages.format("there are %s, and `max_consumers` is %s", count, limit)));
    }

    private static Optional<Rejection> checkHaAssets(Start start, List<StreamState> hosted) {
        long limit = start.limits().maxHaAssets();
        if (limit == 0 || ServerFact.HA_ASSETS_LIMIT_ONLY_REQUESTS.isTrueFor(start.version())) {
            return Optional.empty();
        }
        int count = JetStreamLimits.countHaAssets(hosted).getOrDefault(start.server(), 0);
        return count <= limit
                ? Optional.empty()
                : Optional.of(new Rejection(
                        Cause.SERVER_LIMIT,
                        "some replicated streams and consumers",
                        Messages.format("`%s` has %s, and `max_ha_assets` is %s", start.server(), count, limit)));
    }

    private AssetLimits limitsOf(StreamState stream) {
        return accounts.assetLimits(stream.account(), stream.config().replicas());
    }

    private String pathOf(StreamState stream) {
        return StreamPath.of(snapshot.accountName(stream.account()), stream.name());
    }
}
