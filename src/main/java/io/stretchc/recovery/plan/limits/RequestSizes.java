package io.stretchc.recovery.plan.limits;

import io.stretchc.cluster.snapshot.ClientLimits;
import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.compiler.compile.StreamEdit;
import io.stretchc.compiler.compile.StreamRequest;
import io.stretchc.recovery.plan.Refusal;
import io.stretchc.recovery.plan.Refusal.Reason;
import io.stretchc.recovery.plan.context.PlanningContext;
import io.stretchc.recovery.steps.Action;
import io.stretchc.recovery.steps.ConsumerAction;
import io.stretchc.recovery.steps.StreamId;
import io.stretchc.recovery.steps.Trait;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Checks that the configuration which a step sends to the JetStream API fits the {@code max_payload} of its account. */
final class RequestSizes {
    private final PlanningContext context;
    private final Map<String, ClientLimits> accounts;

    RequestSizes(PlanningContext context) {
        this.context = context;
        accounts = ClientLimits.ofAccounts(context.topology(), context.snapshot());
    }

    Optional<Refusal> check(Action action) {
        StreamId stream = action.stream();
        if (stream == null || action.is(Trait.USES_SYSTEM_ACCOUNT)) {
            return Optional.empty();
        }
        long limit = accounts.getOrDefault(stream.account(), ClientLimits.NONE).maxPayload();
        if (limit == 0) {
            return Optional.empty();
        }
        return findSentConfig(action, stream)
                .map(config -> config.getBytes(StandardCharsets.UTF_8).length)
                .filter(bytes -> bytes > limit)
                .map(bytes -> Refusal.of(Reason.ACCOUNT_LIMIT, """
                        A change of stream `%s` would be rejected: its request has at least %s bytes, and `max_payload` of
                        its account is %s.

                        Raise that limit. Then run this command again.""", stream, bytes, limit));
    }

    /** An update has the whole configuration. */
    private Optional<String> findSentConfig(Action action, StreamId stream) {
        Optional<StreamState> present = stream.in(context.snapshot());
        if (action.consumerAction().isPresent()) {
            ConsumerAction change = action.consumerAction().orElseThrow();
            return change.createdConfig()
                    .or(() -> present.flatMap(state -> state.consumer(change.consumer()))
                            .filter(consumer -> !change.changes().isEmpty())
                            .map(consumer -> StreamEdit.apply(consumer.json(), change.changes())));
        }
        if (action.is(Trait.CREATES_STREAM)) {
            return context.declaredStreams()
                    .find(stream.account(), stream.name())
                    .map(spec -> StreamRequest.of(spec, List.of()));
        }
        return present.filter(state -> action.is(Trait.CHANGES_REPLICAS)
                        || !action.settingChanges().isEmpty())
                .map(state -> StreamEdit.apply(state.config().json(), action.settingChanges()));
    }
}
