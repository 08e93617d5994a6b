package io.stretchc.recovery.run;

import static io.stretchc.recovery.steps.Trait.CONFIGURES;

import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.ServerState;
import io.stretchc.language.diag.Messages;
import io.stretchc.language.topology.ServerName;
import io.stretchc.recovery.steps.Action;
import io.stretchc.recovery.steps.Condition;
import io.stretchc.recovery.steps.ServerCondition.Reconfigured;
import io.stretchc.recovery.steps.ServerCondition.Restarted;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Whether a server runs the configuration that a step gives it. It may have read its former file once more, if the new one is
 * not where it looks for it. Settings that differed before and still do show that, or the same digest.
 */
final class ReloadVerifier {
    private final ApplySession run;
    private final Action action;
    /** The server that gets it; null for a step about something else. */
    private final @Nullable ServerName name;

    private @Nullable Look first;
    private @Nullable Look last;

    /** What a server told when it had read its configuration at this time. */
    private record Look(@Nullable String read, @Nullable String digest, Optional<String> unlike) {
        boolean same(Look other) {
            return (digest != null && digest.equals(other.digest))
                    || (unlike.isPresent() && unlike.equals(other.unlike));
        }
    }

    ReloadVerifier(ApplySession run, Action action) {
        this.run = run;
        this.action = action;
        name = action.is(CONFIGURES) ? action.server() : null;
    }

    /** Looks at the server; returns whether it runs a configuration that is known to be its former one. */
    boolean isFormer(ClusterSnapshot seen) {
        ServerState server = name == null ? null : seen.server(name).orElse(null);
        if (name != null && server != null && server.now().configured() != null) {
            String read = server.now().configured();
            if (last == null || !Objects.equals(last.read, read)) {
                last = new Look(
                        read, server.now().configDigest(), run.setup.judge().unlike(name, seen));
            }
            first = first == null ? last : first;
        }
        return first != null && last != null && last.same(first) && last.unlike.isPresent();
    }

    /**
     * The further postcondition of a restart that no run has made yet: the server starts once more. It may
     * have restarted since the plan for another reason, and only a digest could prove that it got the new configuration.
     */
    Optional<Condition> restartProof(ClusterSnapshot seen) {
        if (name == null || action.restarts() == null || run.setup.judge().confirms(name, seen)) {
            return Optional.empty();
        }
        ServerState server = seen.server(name).orElse(null);
        if (server == null) {
            return Optional.empty();
        }
        return Optional.of(
                server.jetstream() == ServerState.JetStream.ENABLED
                        ? new Restarted(name, server.now().id())
                        : new Reconfigured(
                                name, Objects.requireNonNullElse(server.now().configured(), "")));
    }

    /** Says that the server has read its former configuration again; empty if it has not, or if that is not known. */
    Optional<String> inVain() {
        return first == null || last == null || Objects.equals(first.read, last.read) || !last.same(first)
                ? Optional.empty()
                : Optional.of(Messages.of(String.valueOf(name))
                        + " has read its configuration again, but not the new one."
                        + last.unlike.map(u -> " " + u).orElse("")
                        + " Put the new file where this server reads its own.");
    }

    /** What is worth a note when the step is done: settings that still differ, or that nothing has changed. */
    Optional<String> remark() {
        return last == null || action.restarts() != null
                ? Optional.empty()
                : last.unlike.or(() -> inVain().map(w -> Messages.of(String.valueOf(name))
                        + " has the same configuration as before. Either it was the new one already, or the new file is not"
                        + " where this server reads its own: `stretchc verify --config FILE` compares it."));
    }
}
