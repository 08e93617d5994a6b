package io.stretchc.recovery.plan.converge;

import io.stretchc.language.topology.StreamSpec;
import io.stretchc.recovery.plan.Refusal;
import io.stretchc.recovery.plan.context.PlanningContext;
import io.stretchc.recovery.steps.StreamId;
import java.util.Optional;

/** nats-server replaces the {@code mirror_direct} of a mirror with the {@code allow_direct} of a local origin. */
final class MirrorDirect {
    static final String SETTING = "mirror_direct";

    private MirrorDirect() {}

    static Optional<Refusal> refuseCreation(PlanningContext context, StreamSpec spec) {
        return findContradictingOrigin(context, spec)
                .filter(origin -> spec.config().settings().isStated(SETTING))
                .map(origin -> Refusal.of(Refusal.Reason.UNSUPPORTED_CHANGE, """
                        Stream `%s` cannot be created as declared: `mirror_direct` follows `allow_direct` of the origin `%s`.

                        Remove `mirror_direct`, or change the origin in an earlier plan.""", StreamId.of(spec), origin));
    }

    /** Returns the name of the origin, if it has or is created with another value than the mirror declares. */
    static Optional<String> findContradictingOrigin(PlanningContext context, StreamSpec spec) {
        StreamSpec.Origin mirror = spec.config().mirror();
        if (mirror == null || !mirror.isLocal()) {
            return Optional.empty();
        }
        String account = StreamId.of(spec).account();
        return new StreamId(account, mirror.name())
                .in(context.snapshot())
                .map(origin -> origin.config().parsed().allowsDirect())
                .or(() -> context.declaredStreams()
                        .find(account, mirror.name())
                        .map(origin -> origin.config().settings().isSet("allow_direct")))
                .filter(allowsDirect -> allowsDirect != spec.config().settings().isSet(SETTING))
                .map(allowsDirect -> mirror.name());
    }
}
