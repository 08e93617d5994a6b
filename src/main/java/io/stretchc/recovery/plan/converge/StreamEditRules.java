package io.stretchc.recovery.plan.converge;

import io.stretchc.cluster.snapshot.ConsumerState;
import io.stretchc.cluster.snapshot.StreamConfig;
import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.compiler.compile.ConsumerLimits;
import io.stretchc.compiler.compile.SettingChange;
import io.stretchc.compiler.compile.StreamSettingChange;
import io.stretchc.compiler.compile.StreamSettings;
import io.stretchc.compiler.compile.StreamUpdateRules;
import io.stretchc.language.topology.ConsumerSpec;
import io.stretchc.language.topology.Presence;
import io.stretchc.language.topology.ServerVersion;
import io.stretchc.language.topology.StreamSpec;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.plan.Refusal;
import io.stretchc.recovery.plan.Refusal.Reason;
import io.stretchc.recovery.stages.replace.PendingReplacement;
import io.stretchc.recovery.stages.replace.ReplacementRules;
import io.stretchc.recovery.steps.ShellWord;
import io.stretchc.recovery.steps.StreamId;
import io.stretchc.release.KnownVersions;
import io.stretchc.release.ServerFact;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds why no update can make these changes to an existing stream. */
record StreamEditRules(
        StreamState stream,
        StreamSpec spec,
        List<StreamSettingChange> changes,
        ServerVersion version,
        MirrorDirect mirrorDirect) {
    /** Returns the reasons why the stream cannot get its declared settings. */
    List<Refusal> findRefusals() {
        StreamConfig config = stream.config();
        var refusals = new ArrayList<Refusal>();
        changes.stream()
                .flatMap(change -> change.details().stream())
                .filter(change -> !StreamUpdateRules.accepts(change, version))
                .forEach(change -> refusals.add(refuseUnsupported(change)));
        if (!changes.isEmpty()) {
            StreamUpdateRules.incompatibilities(config.json(), changes)
                    .forEach(conflict -> refusals.add(refuseIncompatible(conflict)));
        }
        findMirrorDirectConflict().ifPresent(conflict -> refusals.add(refuseIncompatible(conflict)));
        if (spec.replicas() > 1 && config.parsed().persistsAsynchronously()) {
            refusals.add(refuseIncompatible("`persist_mode: async` allows only one replica"));
        }
        findExceededConsumerLimits().forEach(conflict -> refusals.add(refuseIncompatible(conflict)));
        return refusals;
    }

    /** nats-server rejects limits below the values of a consumer. {@link EarlyConsumerChanges} lower the declared ones. */
    private Stream<String> findExceededConsumerLimits() {
        if (changes.stream().noneMatch(change -> change.setting().equals(ConsumerLimits.SETTING))) {
            return Stream.empty();
        }
        return stream.consumers().stream().flatMap(this::findExceededLimits);
    }

    private Stream<String> findExceededLimits(ConsumerState consumer) {
        var settings = new StreamSettings(consumer.json());
        Optional<ConsumerSpec> declared = spec.consumer(consumer.name());
        Stream<String> exceeded = ConsumerLimits.findExceeded(spec, settings::get).stream()
                .filter(setting -> declared.filter(lowered -> lowered.presence() == Presence.ABSENT
                                || lowered.settings().isStated(setting))
                        .isEmpty())
                .map(setting -> Messages.format(
                        "`%s` of consumer `%s` exceeds `consumer_limits`; declare the consumer with a lower value",
                        setting, consumer.name()));
        if (ServerFact.UNSET_CONSUMER_LIMITS_IGNORED.isTrueFor(version)) {
            return exceeded;
        }
        Stream<String> unlimited = ConsumerLimits.findUnlimited(spec, settings::get).stream()
                .map(setting -> Messages.format(
                        "nats-server %s changes `consumer_limits` only if they also cover `%s` of consumer `%s`",
                        version, setting, consumer.name()));
        return Stream.concat(exceeded, unlimited);
    }

    private Refusal refuseUnsupported(SettingChange change) {
        boolean newerVersionAccepts = StreamUpdateRules.accepts(change, KnownVersions.newest());
        String versionName = newerVersionAccepts ? version + " " : "";
        String upgradeAdvice = newerVersionAccepts
                ? ", or upgrade first (`stretchc explain --versions` lists the versions that support this" + " change)"
                : "";
        return Refusal.of(
                Reason.UNSUPPORTED_CHANGE,
                """
                Stream `%s` cannot be updated in place: %s. nats-server %sdoes not support this change on an
                existing stream.

                Revert the setting in the topology%s. %s""",
                StreamId.of(stream).path(),
                change.describe(),
                versionName,
                upgradeAdvice,
                PendingReplacement.isNeededFor(change, version)
                        ? "To replace the stream, state the new value there."
                        : ReplacementRules.BY_HAND);
    }

    private Refusal refuseIncompatible(String conflict) {
        return Refusal.ofLiteral(
                Reason.UNSUPPORTED_CHANGE, """
                Stream `%s` has conflicting settings: %s.

                Correct them in the topology. `nats stream info %s` shows the current settings.""", StreamId.of(stream).path(), conflict, ShellWord.quote(stream.name()));
    }

    private Optional<String> findMirrorDirectConflict() {
        if (changes.stream().noneMatch(change -> change.setting().equals(MirrorDirect.SETTING))) {
            return Optional.empty();
        }
        return mirrorDirect
                .findContradictingOrigin(spec)
                .map(origin -> "`mirror_direct` follows `allow_direct` of the origin " + Messages.quote(origin)
                        + "; declare the origin with the same value");
    }
}
