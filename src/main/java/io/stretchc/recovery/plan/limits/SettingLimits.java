package io.stretchc.recovery.plan.limits;

import io.stretchc.cluster.snapshot.AccountTier;
import io.stretchc.cluster.snapshot.AssetLimits;
import io.stretchc.cluster.snapshot.JetStreamLimits;
import io.stretchc.cluster.snapshot.ParsedConsumerConfig;
import io.stretchc.cluster.snapshot.ParsedStreamConfig;
import io.stretchc.cluster.snapshot.ServerLimits;
import io.stretchc.cluster.snapshot.SettingCeilings;
import io.stretchc.compiler.compile.StreamEdit;
import io.stretchc.compiler.compile.StreamRequest;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.plan.Refusal;
import io.stretchc.recovery.plan.Refusal.Reason;
import io.stretchc.recovery.plan.context.PlanningContext;
import io.stretchc.recovery.steps.Action;
import io.stretchc.recovery.steps.ConsumerAction;
import io.stretchc.recovery.steps.StreamId;
import io.stretchc.recovery.steps.Trait;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Checks the streams and consumers that steps create or edit against what accounts and servers allow each of them. */
final class SettingLimits {

    private final PlanningContext context;
    private final ProjectedLimits servers;
    private final JetStreamLimits accounts;

    /** The configurations of the streams that the steps so far create or edit, as JSON. */
    private final Map<StreamId, String> configs = new HashMap<>();

    private final Map<StreamId, Integer> addedConsumers = new HashMap<>();
    private final Map<Reservation, Long> addedReservations = new HashMap<>();

    private record Reservation(String account, Optional<AccountTier> tier, String storage) {}

    SettingLimits(PlanningContext context, ProjectedLimits servers) {
        this.context = context;
        this.servers = servers;
        accounts = new JetStreamLimits(context.topology(), context.snapshot());
    }

    /** Checks the next step. */
    Optional<Refusal> check(Action action) {
        StreamId stream = action.stream();
        if (stream == null) {
            return Optional.empty();
        }
        Optional<ConsumerAction> consumerAction = action.consumerAction();
        if (consumerAction.isPresent()) {
            return checkConsumer(consumerAction.get());
        }
        if (action.is(Trait.CREATES_STREAM) && !action.is(Trait.RECREATES_STREAM)) {
            return context.declaredStreams()
                    .find(stream.account(), stream.name())
                    .flatMap(spec -> checkStream(stream, "{}", StreamRequest.of(spec, List.of())));
        }
        if (!action.settingChanges().isEmpty()) {
            String before = configOf(stream);
            return checkStream(stream, before, StreamEdit.apply(before, action.settingChanges()));
        }
        return Optional.empty();
    }

    private String configOf(StreamId stream) {
        return Optional.ofNullable(configs.get(stream))
                .or(() -> stream.in(context.snapshot())
                        .map(state -> state.config().json()))
                .orElse("{}");
    }

    private Optional<Refusal> checkStream(StreamId stream, String before, String after) {
        configs.put(stream, after);
        ParsedStreamConfig config = ParsedStreamConfig.parse(after);
        AssetLimits limits = accounts.assetLimits(stream.account(), config.replicas());
        String subject = Messages.format("Stream `%s`", stream);
        Optional<String> ofServers = SettingCeilings.explainExcess(config, servers.ofMetaLeader());
        if (ofServers.isPresent()) {
            return Optional.of(refuseForServers(subject, ofServers.get()));
        }
        return SettingCeilings.explainExcess(config, limits)
                .or(() -> reserve(
                        stream,
                        config,
                        config.maxBytes() - ParsedStreamConfig.parse(before).maxBytes()))
                .map(excess -> refuseForAccount(subject, excess));
    }

    private Optional<String> reserve(StreamId stream, ParsedStreamConfig config, long furtherBytes) {
        var reservation = new Reservation(
                stream.account(), accounts.tierFor(stream.account(), config.replicas()), config.storage());
        long total = addedReservations.merge(reservation, furtherBytes, Long::sum);
        return accounts.account(stream.account())
                .filter(account -> furtherBytes > 0)
                .flatMap(account -> account.explainExcessOfReservation(config.replicas(), config.storage(), total));
    }

    private Optional<Refusal> checkConsumer(ConsumerAction action) {
        StreamId stream = action.stream();
        if (action.deletesConsumer()) {
            addedConsumers.merge(stream, -1, Integer::sum);
            return Optional.empty();
        }
        String subject = Messages.format("Consumer `%s` of stream `%s`", action.consumer(), stream);
        ParsedStreamConfig streamConfig = ParsedStreamConfig.parse(configOf(stream));
        ParsedConsumerConfig changed = ParsedConsumerConfig.parse(StreamEdit.apply("{}", action.changes()));
        ServerLimits server = servers.ofMetaLeader();
        AssetLimits account = accounts.assetLimits(stream.account(), streamConfig.replicas());
        return SettingCeilings.explainExcess(changed, server)
                .map(excess -> refuseForServers(subject, excess))
                .or(() -> SettingCeilings.explainExcess(changed, account)
                        .map(excess -> refuseForAccount(subject, excess)))
                .or(() -> action.createdConfig().flatMap(created -> countConsumer(subject, stream, streamConfig)));
    }

    private Optional<Refusal> countConsumer(String subject, StreamId stream, ParsedStreamConfig config) {
        int count = addedConsumers.merge(stream, 1, Integer::sum)
                + stream.in(context.snapshot())
                        .map(state -> state.consumers().size())
                        .orElse(0);
        return accounts.consumerLimit(stream.account(), config, servers.ofMetaLeader())
                .filter(limit -> count > limit.count())
                .map(limit -> Refusal.of(Reason.ACCOUNT_LIMIT, """
                        %s would be rejected: the stream would have %s consumers, and %s is %s.

                        Raise that limit, or delete unused consumers. Then run this command again.""", subject, count, limit.setting(), limit.count()));
    }

    private static Refusal refuseForAccount(String subject, String excess) {
        return Refusal.of(Reason.ACCOUNT_LIMIT, """
                %s would be rejected by a limit of its account: %s.

                Raise the limit of the account, or change the setting in the topology.""", subject, excess);
    }

    private static Refusal refuseForServers(String subject, String excess) {
        return Refusal.of(Reason.SERVER_LIMIT, """
                %s would be rejected by `jetstream.limits` of the servers: %s.

                Raise that limit under `extra`, or change the setting in the topology.""", subject, excess);
    }
}
