package io.stretchc.recovery.run;

import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.plan.Plan;
import io.stretchc.recovery.steps.StreamId;
import java.util.List;
import java.util.Optional;

/**
 * The mirrors and sourcing streams that have lost contact with a working origin, in accounts without credentials. A
 * leader change reconnects them, but only their owner can request one. They therefore do not fail a plan.
 */
public record StalledMirrors(Plan plan, List<StreamId> streams) {
    public static StalledMirrors in(Plan plan, ClusterSnapshot snapshot) {
        return new StalledMirrors(
                plan,
                snapshot.streams().stream()
                        .filter(stream -> !snapshot.disconnectedOrigins(stream).isEmpty())
                        .map(StreamId::of)
                        .filter(stream -> !plan.hasCredentialsFor(stream))
                        .toList());
    }

    public Optional<String> describe() {
        List<String> names = streams.stream().map(plan::displayName).toList();
        return names.isEmpty() ? Optional.empty() : Optional.of(Messages.format("""
                Warning: %s [receives nothing from its origin|receive nothing from their origins]. Such a stream
                usually reconnects by itself. If it does not, `stretchc status` shows the command for its
                owner.""", names));
    }
}
