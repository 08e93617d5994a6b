package io.stretchc.application.plan;

import io.stretchc.application.session.Console;
import io.stretchc.application.session.GitHistory;
import io.stretchc.application.session.TopologyLoader;
import io.stretchc.change.baseline.TopologyRevisions;
import io.stretchc.compiler.check.CheckedTopology;
import io.stretchc.compiler.resolve.ResolvedTopology;
import io.stretchc.language.topology.ServerVersion;
import java.time.Instant;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Reads the earlier revisions of a topology that is named {@code git:REV:path}. Any other file has none. */
final class GitTopologyRevisions implements TopologyRevisions {
    private final Console console;
    private final GitHistory history;
    private final @Nullable ServerVersion assumedVersion;

    GitTopologyRevisions(Console console, String file, @Nullable ServerVersion assumedVersion) {
        this.console = console;
        this.history = GitHistory.of(file);
        this.assumedVersion = assumedVersion;
    }

    @Override
    public Optional<String> findSupersededRevisionAt(Instant time) {
        return history.supersededVersionAt(time);
    }

    @Override
    public Optional<ResolvedTopology> read(String revision) {
        CheckedTopology checked =
                TopologyLoader.load(console, revision, assumedVersion).checked();
        return checked.failed() ? Optional.empty() : Optional.ofNullable(checked.topology());
    }
}
