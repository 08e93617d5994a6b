package io.stretchc.recovery.run.session;

import static io.stretchc.recovery.steps.Trait.CONFIGURES_SERVER;

import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.ServerState;
import io.stretchc.language.topology.ServerName;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.steps.Action;
import io.stretchc.recovery.steps.Condition;
import io.stretchc.recovery.steps.ServerCondition.Reconfigured;
import io.stretchc.recovery.steps.ServerCondition.Restarted;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Checks that a server runs the configuration that a step gives it. If the new file is not where the server reads its
 * configuration, a reload or restart succeeds and changes nothing. An unchanged digest shows that, or settings that
 * differ from the topology exactly as before.
 */
public final class ReloadVerifier {
    private final ApplySession session;
    private final Action action;
    /** The server that the step configures; null for any other step. */
    private final @Nullable ServerName serverName;

    private @Nullable LoadedConfiguration first;
    private @Nullable LoadedConfiguration last;

    /**
     * A configuration as the server reports it.
     *
     * @param loadedAt the time at which the server loaded it
     * @param difference how it differs from the compiled configuration, if that is known
     */
    private record LoadedConfiguration(
            @Nullable String loadedAt, @Nullable String digest, Optional<String> difference) {
        boolean isSameAs(LoadedConfiguration other) {
            return (digest != null && digest.equals(other.digest))
                    || (difference.isPresent() && difference.equals(other.difference));
        }
    }

    public ReloadVerifier(ApplySession session, Action action) {
        this.session = session;
        this.action = action;
        serverName = action.is(CONFIGURES_SERVER) ? action.server() : null;
    }

    /** Records the server's configuration in this snapshot. It must get every snapshot of the step. */
    public void observe(ClusterSnapshot snapshot) {
        ServerState server =
                serverName == null ? null : snapshot.server(serverName).orElse(null);
        if (serverName != null && server != null && server.live().configLoadTime() != null) {
            String loadedAt = server.live().configLoadTime();
            if (last == null || !Objects.equals(last.loadedAt, loadedAt)) {
                last = new LoadedConfiguration(
                        loadedAt,
                        server.live().configDigest(),
                        session.setup.endCheck().unlike(serverName, snapshot));
            }
            first = first == null ? last : first;
        }
    }

    /** Returns whether the configuration that was observed last is known to be the old one. */
    public boolean runsOldConfiguration() {
        return first != null && last != null && last.isSameAs(first) && last.difference.isPresent();
    }

    /**
     * Returns an additional postcondition for a restart that no run has called yet: the server's process must change
     * again. The server may have restarted for another reason since the plan was created, and only a digest could prove
     * that it got the new configuration then.
     */
    public Optional<Condition> restartProof(ClusterSnapshot snapshot) {
        if (serverName == null
                || action.restartedServer() == null
                || session.setup.endCheck().confirms(serverName, snapshot)) {
            return Optional.empty();
        }
        ServerState server = snapshot.server(serverName).orElse(null);
        if (server == null) {
            return Optional.empty();
        }
        return Optional.of(
                server.jetstream() == ServerState.JetStream.ENABLED
                        ? new Restarted(serverName, server.live().id())
                        : Reconfigured.since(server));
    }

    /** Describes a reload or restart that loaded the old configuration again; empty if none is known. */
    Optional<String> describeIneffectiveReload() {
        if (first == null || last == null || Objects.equals(first.loadedAt, last.loadedAt) || !last.isSameAs(first)) {
            return Optional.empty();
        }
        return Optional.of("Server " + Messages.quote(String.valueOf(serverName))
                + " loaded its old configuration again."
                + last.difference.map(difference -> " " + difference).orElse("")
                + " Deploy the new file to the path from which this server reads its configuration.");
    }

    /** Returns the note for a completed reload after which settings still differ, or nothing has changed. */
    public Optional<String> describeRemainingDifference() {
        if (last == null || action.restartedServer() != null) {
            return Optional.empty();
        }
        if (last.difference.isPresent() || session.setup.driver().mayRollBack()) {
            return last.difference; // Such a driver has deployed the file itself.
        }
        return describeIneffectiveReload().map(unused -> Messages.format("""
                Server `%s` reports the same configuration as before the reload. That is expected if it was
                already up to date. Otherwise, check that the new file was deployed to the path that it reads.""", serverName));
    }
}
