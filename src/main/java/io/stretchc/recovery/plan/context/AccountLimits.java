package io.stretchc.recovery.plan.context;

import io.stretchc.cluster.snapshot.AccountState;
import io.stretchc.cluster.snapshot.JetStreamLimits;
import io.stretchc.cluster.snapshot.ParsedStreamConfig;
import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.compiler.compile.StreamRequest;
import io.stretchc.language.topology.StreamSpec;
import io.stretchc.platform.text.Messages;
import io.stretchc.release.ScaleUp;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/**
 * Checks changes of streams against the {@link JetStreamLimits} of their accounts. Each change that fits counts against
 * the limits for the following ones.
 */
public final class AccountLimits {
    private record Tier(String account, int replicas) {}

    private final PlanningContext context;
    private final JetStreamLimits limits;
    private final Map<Tier, List<StreamState>> scaledStreams = new HashMap<>();
    private final Map<Tier, Integer> newStreams = new HashMap<>();

    public AccountLimits(PlanningContext context) {
        this.context = context;
        limits = new JetStreamLimits(context.topology(), context.snapshot());
    }

    /** Counts the scaling of a stream if the plan has the credentials of its account, and that account allows it. */
    public boolean tryReserveScaling(StreamAssessment stream, int replicas) {
        return context.hasCredentialsFor(stream.id())
                && reserveScaling(stream.state(), replicas).isEmpty();
    }

    /** Counts the scaling of a stream if its account allows it, and otherwise returns a clause that says why not. */
    public Optional<String> reserveScaling(StreamState stream, int replicas) {
        AccountState account = limits.account(stream.account()).orElse(null);
        if (account == null) {
            return Optional.empty();
        }
        List<StreamState> scaled =
                scaledStreams.computeIfAbsent(new Tier(account.id(), replicas), tier -> new ArrayList<>());
        Optional<String> excess = account.explainExcessOfScaling(Lists.concat(scaled, List.of(stream)), replicas)
                .or(() -> explainUnsafeGrowth(stream, stream.config().replicas(), replicas));
        if (excess.isEmpty()) {
            scaled.add(stream);
        }
        return excess;
    }

    /** Says in a clause why a stream cannot get the second replica that it needs before further ones. */
    public Optional<String> explainUnsafeGrowth(StreamState stream, int oldReplicas, int newReplicas) {
        if (!ScaleUp.needsInterimReplicas(context.version(), oldReplicas, newReplicas)) {
            return Optional.empty();
        }
        List<StreamState> scaled = scaledStreams.computeIfAbsent(
                new Tier(stream.account(), ScaleUp.INTERIM_REPLICAS), tier -> new ArrayList<>());
        List<StreamState> withStream = scaled.contains(stream) ? scaled : Lists.concat(scaled, List.of(stream));
        Optional<String> excess = limits.account(stream.account())
                .flatMap(account -> account.explainExcessOfScaling(withStream, ScaleUp.INTERIM_REPLICAS));
        if (excess.isEmpty() && !scaled.contains(stream)) {
            scaled.add(stream);
        }
        return excess.map(clause -> Messages.format("""
                %s. On nats-server %s, a single replica must first get a second one, because several empty ones can elect
                an empty leader""", clause, context.version()));
    }

    /** Counts a new stream if its account allows it, and otherwise returns a clause that says why not. */
    public Optional<String> reserveStream(StreamSpec stream) {
        var tier = new Tier(stream.account().text(), stream.replicas());
        int count = newStreams.merge(tier, 1, Integer::sum);
        String storage = stream.config().storage().toLowerCase(Locale.ROOT);
        return limits.account(tier.account())
                .flatMap(account -> account.explainExcessOfNewStreams(count, stream.replicas(), storage, 0)
                        .or(() -> account.explainExcessOfNewStreams(
                                1, stream.replicas(), storage, reservedBytes(stream))));
    }

    private static long reservedBytes(StreamSpec stream) {
        return ParsedStreamConfig.parse(StreamRequest.of(stream, List.of())).maxBytes();
    }
}
