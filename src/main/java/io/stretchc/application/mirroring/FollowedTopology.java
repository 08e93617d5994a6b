package io.stretchc.application.mirroring;

import io.stretchc.application.session.Console;
import io.stretchc.application.session.MirroredFile;
import io.stretchc.application.session.SourceText;
import io.stretchc.application.session.TopologyLoader;
import io.stretchc.cluster.status.DisplayedArgument;
import io.stretchc.compiler.mirroring.MirroredTopology;
import io.stretchc.platform.text.Messages;
import java.util.List;
import java.util.Optional;

/** The topology file of a command that keeps running. While the file is unusable, its last usable content stays in force. */
public final class FollowedTopology {
    private final Console console;
    private MirroredFile current;

    /** What was read last, so that an unchanged file is neither validated nor reported again. */
    private List<SourceText> lastRead = List.of();

    private boolean isUnusable;

    public FollowedTopology(Console console, MirroredFile initial) {
        this.console = console;
        this.current = initial;
    }

    public MirroredFile current() {
        return current;
    }

    /** Reads the file again, and returns a sentence if it has changed. */
    public Optional<String> refresh() {
        String name = current.name();
        if (!lastRead.isEmpty()
                && lastRead.stream()
                        .allMatch(text ->
                                SourceText.read(text.name(), console.in()).equals(text))) {
            return Optional.empty();
        }
        TopologyLoader.Loaded loaded = TopologyLoader.load(console, name, null);
        lastRead = loaded.texts();
        MirroredTopology topology = loaded.checked().mirrored().orElse(null);
        if (topology == null) {
            isUnusable = true;
            return Optional.of(Messages.format("""
                    Warning: the previous topology stays in force, because `%s` is unreadable, has errors, or declares no \
                    mirrored clusters. To see why, run: stretchc validate""", name) + " " + DisplayedArgument.quote(name));
        }
        boolean hasChanged = isUnusable || !loaded.checked().hash().equals(current.hash());
        isUnusable = false;
        current = new MirroredFile(name, loaded.checked().hash(), topology);
        return hasChanged
                ? Optional.of(Messages.format("The topology `%s` has changed, and is in force now.", name))
                : Optional.empty();
    }
}
