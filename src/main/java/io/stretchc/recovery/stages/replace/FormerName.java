package io.stretchc.recovery.stages.replace;

import io.stretchc.language.topology.StreamSpec;
import io.stretchc.recovery.steps.StreamId;
import java.util.Optional;

/** Reads the name under which a stream existed before its replacement. */
public final class FormerName {
    private FormerName() {}

    /** Returns the stream that {@code renamed_from} names. */
    public static Optional<StreamId> of(StreamSpec stream) {
        return Optional.ofNullable(stream.renamedFrom())
                .map(former ->
                        parse(former).orElse(new StreamId(stream.account().text(), former)));
    }

    /** Reads {@code ACCOUNT/STREAM}; empty if it has no account. */
    public static Optional<StreamId> parse(String path) {
        int slash = path.lastIndexOf('/');
        return slash < 0
                ? Optional.empty()
                : Optional.of(new StreamId(path.substring(0, slash), path.substring(slash + 1)));
    }
}
