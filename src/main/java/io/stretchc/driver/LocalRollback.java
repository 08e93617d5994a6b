package io.stretchc.driver;

import io.stretchc.driver.process.ConfigurationHistory;
import io.stretchc.driver.process.ConfigurationHistory.Contents;
import io.stretchc.driver.process.LocalServer;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.run.Driver.Outcome;
import io.stretchc.recovery.steps.Action;
import io.stretchc.recovery.steps.Trait;
import java.io.IOException;
import java.time.Instant;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The rollback of one action on a local process, whose files its {@link ConfigurationHistory} has kept. */
public final class LocalRollback implements Rollback.Target {
    private final LocalDriver driver;
    private final LocalServer server;
    private final Action action;
    private final @Nullable Instant loadedAt;
    private final ConfigurationHistory history;

    /** The compiled files, while the previous ones have their place. */
    private @Nullable Contents compiled;

    /** @param loadedAt when the server had loaded the files that it is to get back */
    LocalRollback(LocalDriver driver, LocalServer server, Action action, @Nullable Instant loadedAt) {
        this.driver = driver;
        this.server = server;
        this.action = action;
        this.loadedAt = loadedAt;
        this.history = new ConfigurationHistory(server.configuration());
    }

    @Override
    public String describe() {
        return "server " + Messages.quote(server.name());
    }

    /** An upgrade does not change the files, so the binary alone is worth restoring. */
    @Override
    public Optional<String> findObstacle() throws HostException {
        return findPrevious().isEmpty() && action.replacedVersion().isEmpty()
                ? Optional.of("the files that it had loaded were not kept: only `stretchc compile` keeps them")
                : Optional.empty();
    }

    @Override
    public boolean canUndo(String planId) throws HostException {
        try {
            return action.replacedVersion().isPresent()
                    || driver.hasChangedVariables(server.name())
                    || !findPrevious().equals(Optional.of(history.readPresent()));
        } catch (IOException e) {
            throw cannotAccess();
        }
    }

    @Override
    public void restorePrevious() throws HostException {
        Optional<Contents> previous = findPrevious();
        try {
            if (previous.isPresent()) {
                compiled = action.is(Trait.CONFIGURES_SERVER) ? history.readPresent() : null;
                history.replaceWith(previous.get());
            }
        } catch (IOException e) {
            throw cannotAccess();
        }
    }

    @Override
    public StartResult restart() {
        return driver.restartAsBefore(server, action) instanceof Outcome.Failed failed
                ? new StartResult.Down("  " + failed.why())
                : new StartResult.Up();
    }

    /** Puts the compiled files back. Like the servers that the plan has not reached, this one has not loaded them. */
    void finish() throws IOException {
        if (compiled != null) {
            history.replaceWith(compiled);
            compiled = null;
        }
    }

    private Optional<Contents> findPrevious() throws HostException {
        try {
            return loadedAt == null ? Optional.empty() : history.findAt(loadedAt);
        } catch (IOException e) {
            throw cannotAccess();
        }
    }

    private HostException cannotAccess() {
        return new HostException(Messages.format(
                "Cannot access `%s` or its kept copy. Check the permissions and the free space.",
                server.configuration()));
    }
}
