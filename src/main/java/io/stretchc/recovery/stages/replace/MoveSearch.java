package io.stretchc.recovery.stages.replace;

import io.stretchc.cluster.snapshot.ConsumerState;
import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.compiler.compile.StreamSettingChange;
import io.stretchc.compiler.compile.StreamSettings;
import io.stretchc.language.topology.ServerVersion;
import io.stretchc.language.topology.StreamSpec;
import io.stretchc.recovery.steps.StreamId;
import io.stretchc.release.ServerFact;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/** Finds the move to its account that a declared stream needs, or that an earlier run has begun. */
record MoveSearch(StreamSpec declared, Function<StreamId, Optional<StreamState>> existing, ServerVersion version) {
    Optional<PendingReplacement> find() {
        StreamId id = StreamId.of(declared);
        String temporaryName = ReplacementForm.temporaryName(id.name());
        Optional<StreamState> own = existing.apply(id);
        Optional<StreamState> arrived = existing.apply(new StreamId(id.account(), temporaryName));
        Optional<StreamId> marked = Stream.of(own, arrived)
                .flatMap(Optional::stream)
                .flatMap(stream -> findMarkedOrigin(stream).stream())
                .findFirst();
        StreamId origin = marked.or(() -> FormerName.of(declared))
                .filter(former -> !former.account().equals(id.account()))
                .orElse(null);
        if (origin == null) {
            return Optional.empty();
        }
        Optional<StreamState> original = existing.apply(origin);
        Optional<StreamState> leaving = existing.apply(new StreamId(origin.account(), temporaryName))
                .filter(stream -> PendingReplacement.formOf(stream).isCopyOf(origin.name()));
        boolean hasBegun = marked.isPresent()
                || leaving.isPresent()
                || original.filter(stream -> PendingReplacement.formOf(stream).isParkedOrigin())
                        .isPresent();
        if (!hasBegun
                && (original.isEmpty()
                        || own.isPresent()
                        || arrived.filter(this::isCopyOfOwn).isPresent())) {
            return Optional.empty();
        }
        Optional<StreamState> moved =
                arrived.filter(stream -> findMarkedOrigin(stream).isPresent());
        List<StreamState> parts = Stream.of(own, moved, leaving, original)
                .flatMap(Optional::stream)
                .toList();
        StreamState source = PendingReplacement.findSource(parts).orElseThrow();
        List<StreamSettingChange> changes = PendingReplacement.findChanges(source, declared, version);
        boolean isThroughTemporary = moved.isPresent()
                || leaving.isPresent()
                || !origin.name().equals(id.name())
                || !changes.isEmpty()
                || !AccountMove.canArchive(source.config().storage(), version);
        var replacement = new StreamReplacement(
                id,
                origin.name(),
                changes,
                source.maxOverReplicas(StreamState.Replica::messages),
                source.bytes(),
                isThroughTemporary
                        ? PendingReplacement.findRestartedConsumers(source, version)
                        : findUnarchivedConsumers(source),
                PendingReplacement.formOf(source).isWorkQueue(),
                isThroughTemporary
                        ? PendingReplacement.formOf(source).observationOfIds().toSeconds()
                        : 0,
                new AccountMove(
                        origin.account(),
                        isThroughTemporary,
                        PendingReplacement.formOf(source).observationOfIds().toSeconds()),
                /* renamesParked= */ false);
        return Optional.of(new PendingReplacement(replacement, source, parts));
    }

    private static Optional<StreamId> findMarkedOrigin(StreamState stream) {
        return new MovedForm(PendingReplacement.formOf(stream)).findOrigin();
    }

    /** The stream has moved long ago, and is being replaced in its account. */
    private boolean isCopyOfOwn(StreamState temporary) {
        return PendingReplacement.formOf(temporary).isCopyOf(declared.name().text());
    }

    /** An archive of files has only the consumers that the leader of the stream stores in files. */
    private List<String> findUnarchivedConsumers(StreamState source) {
        if (ServerFact.ARCHIVES_BY_MESSAGE.isTrueFor(version)
                || PendingReplacement.formOf(source).isWorkQueue()) {
            return List.of();
        }
        List<String> restarted = PendingReplacement.findRestartedConsumers(source, version);
        return source.consumers().stream()
                .filter(consumer -> consumer.members().size() < source.members().size()
                        || new StreamSettings(consumer.json()).has("mem_storage"))
                .map(ConsumerState::name)
                .filter(restarted::contains)
                .toList();
    }
}
