package io.stretchc.recovery.plan.converge;

import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.cluster.status.placement.DeclaredStreamIndex;
import io.stretchc.language.topology.StreamSpec;
import io.stretchc.recovery.plan.Refusal;
import io.stretchc.recovery.plan.context.PlanningContext;
import io.stretchc.recovery.steps.StreamId;
import java.util.Optional;
import java.util.function.Function;

/** nats-server replaces the {@code mirror_direct} of a mirror with the {@code allow_direct} of a local origin. */
final class MirrorDirect {
    static final String SETTING = "mirror_direct";

    private final Function<StreamId, Optional<StreamState>> existing;
    private final DeclaredStreamIndex declared;

    MirrorDirect(Function<StreamId, Optional<StreamState>> existing, DeclaredStreamIndex declared) {
        this.existing = existing;
        this.declared = declared;
    }

    static MirrorDirect of(PlanningContext context) {
        return new MirrorDirect(stream -> stream.in(context.snapshot()), context.declaredStreams());
    }

    Optional<Refusal> refuseCreation(StreamSpec spec) {
        return findContradictingOrigin(spec)
                .filter(origin -> spec.config().settings().isStated(SETTING))
                .map(origin -> Refusal.of(Refusal.Reason.UNSUPPORTED_CHANGE, """
                        Stream `%s` cannot be created as declared: `mirror_direct` follows `allow_direct` of the origin `%s`.

                        Remove `mirror_direct`, or change the origin in an earlier plan.""", StreamId.of(spec), origin));
    }

    /** Returns the name of the origin, if it has or is created with another value than the mirror declares. */
    Optional<String> findContradictingOrigin(StreamSpec spec) {
        StreamSpec.Origin mirror = spec.config().mirror();
        if (mirror == null || !mirror.isLocal()) {
            return Optional.empty();
        }
        String account = StreamId.of(spec).account();
        return existing.apply(new StreamId(account, mirror.name()))
                .map(origin -> origin.config().parsed().allowsDirect())
                .or(() -> declared.find(account, mirror.name())
                        .map(origin -> origin.config().settings().isSet("allow_direct")))
                .filter(allowsDirect -> allowsDirect != spec.config().settings().isSet(SETTING))
                .map(allowsDirect -> mirror.name());
    }
}
