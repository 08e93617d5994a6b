package io.stretchc.recovery.plan.converge;

import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.cluster.status.placement.DeclaredStreamIndex;
import io.stretchc.language.topology.StreamSpec;
import io.stretchc.recovery.plan.Refusal;
import io.stretchc.recovery.plan.context.PlanningContext;
import io.stretchc.recovery.steps.StreamId;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;

/** nats-server replaces the {@code mirror_direct} of a mirror with the {@code allow_direct} of a local origin. */
final class MirrorDirect {
    static final String SETTING = "mirror_direct";
    static final String OF_ORIGIN = "allow_direct";

    private final Function<StreamId, Optional<StreamState>> existing;
    private final DeclaredStreamIndex declared;

    private final Predicate<StreamId> isInScope;

    /**
     * Creates the rule.
     *
     * @param isInScope whether the plan gives a stream its declared settings
     */
    MirrorDirect(
            Function<StreamId, Optional<StreamState>> existing,
            DeclaredStreamIndex declared,
            Predicate<StreamId> isInScope) {
        this.existing = existing;
        this.declared = declared;
        this.isInScope = isInScope;
    }

    static MirrorDirect of(PlanningContext context, Predicate<StreamId> isInScope) {
        return new MirrorDirect(stream -> stream.in(context.snapshot()), context.declaredStreams(), isInScope);
    }

    /** Returns whether the topology declares a mirror of this stream. */
    static boolean isFollowed(StreamSpec origin, PlanningContext context) {
        return context.declaredStreams().all().stream()
                .filter(spec -> spec.account().equals(origin.account()))
                .map(spec -> spec.config().mirror())
                .anyMatch(mirror -> mirror != null
                        && mirror.isLocal()
                        && mirror.name().equals(StreamId.of(origin).name()));
    }

    Optional<Refusal> refuseCreation(StreamSpec spec) {
        return findContradictingOrigin(spec)
                .filter(origin -> spec.config().settings().isStated(SETTING))
                .map(origin -> Refusal.of(Refusal.Reason.UNSUPPORTED_CHANGE, """
                        Stream `%s` cannot be created as declared: `mirror_direct` follows `allow_direct` of the origin `%s`.

                        Remove `mirror_direct`, or declare the origin with the same value.""", StreamId.of(spec), origin));
    }

    /** Returns the name of the origin, if it keeps or gets another value than the mirror declares. */
    Optional<String> findContradictingOrigin(StreamSpec spec) {
        StreamSpec.Origin mirror = spec.config().mirror();
        if (mirror == null || !mirror.isLocal()) {
            return Optional.empty();
        }
        String account = StreamId.of(spec).account();
        var id = new StreamId(account, mirror.name());
        boolean isEditedFirst = isInScope.test(id)
                && declared.find(account, mirror.name())
                        .filter(origin -> origin.config().settings().isStated(OF_ORIGIN))
                        .isPresent();
        return existing.apply(id)
                .filter(origin -> !isEditedFirst)
                .map(origin -> origin.config().parsed().allowsDirect())
                .or(() -> declared.find(account, mirror.name())
                        .map(origin -> origin.config().settings().isSet(OF_ORIGIN)))
                .filter(allowsDirect -> allowsDirect != spec.config().settings().isSet(SETTING))
                .map(allowsDirect -> mirror.name());
    }
}
