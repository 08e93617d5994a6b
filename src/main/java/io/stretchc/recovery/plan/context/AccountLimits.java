package io.stretchc.recovery.plan.context;

import io.stretchc.cluster.snapshot.AccountState;
import io.stretchc.cluster.snapshot.JetStreamLimits;
import io.stretchc.cluster.snapshot.ParsedStreamConfig;
import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.compiler.compile.StreamRequest;
import io.stretchc.language.topology.StreamSpec;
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
        Optional<String> excess = account.explainExcessOfScaling(Lists.concat(scaled, List.of(stream)), replicas);
        if (excess.isEmpty()) {
            scaled.add(stream);
        }
        return excess;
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
