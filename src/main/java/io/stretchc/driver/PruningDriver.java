package io.stretchc.driver;

import io.stretchc.cluster.host.KeptStore;
import io.stretchc.driver.KeptStoreFiles.Directory;
import io.stretchc.language.topology.ServerName;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.run.Driver.Outcome;
import io.stretchc.recovery.steps.RestartServer;
import io.stretchc.recovery.steps.RetagServer;
import io.stretchc.recovery.steps.StartServer;
import io.stretchc.recovery.steps.StopServer;
import io.stretchc.recovery.steps.UpgradeServer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Deletes store backups and old stores, for all drivers that reach their files. It never touches a server. */
public record PruningDriver(ServerStore.Finder finder) implements ServerRuntime {
    private static final Outcome UNSUPPORTED = new Outcome.Failed("A plan that prunes stores cannot change servers.");

    /** The plan only chooses among the directories that the host lists now. Its path is never used to reach one. */
    @Override
    public Outcome prune(KeptStore kept) {
        try {
            if (!kept.isDeletable()) {
                throw new HostException("It is not a store backup or an old store that stretchc has created.");
            }
            List<ServerStore> stores = finder.findStores(kept.server().host());
            KeptStoreFiles files = stores.stream()
                    .filter(store -> store.server().isSameInstance(kept.server()))
                    .findFirst()
                    .orElseThrow(() ->
                            new HostException("Its host has no " + kept.server().describe() + "."))
                    .files();
            List<Directory> directories = findParts(kept, files);
            for (Directory directory : directories) {
                files.prune(directory, stores.stream().map(ServerStore::path).toList());
            }
            if (!findParts(kept, files).isEmpty()) {
                throw new HostException("It still exists.");
            }
            return new Outcome.Acted(
                    directories.isEmpty()
                            ? Messages.format("`%s` no longer exists.", kept.id())
                            : Messages.format("Deleted `%s`.", kept.id()));
        } catch (HostException e) {
            return new Outcome.Failed(Messages.format("Cannot delete `%s`. %s", kept.id(), e.getMessage()));
        }
    }

    /** Returns what an interrupted deletion has left, and then the directory itself. */
    private static List<Directory> findParts(KeptStore kept, KeptStoreFiles files) throws HostException {
        List<Directory> present = files.measure(List.of(kept.name()))
                .orElseThrow(
                        () -> new HostException("The store of " + kept.server().describe() + " is missing."))
                .directories();
        var parts = new ArrayList<Directory>();
        find(present, kept, KeptStore.PARTIAL_SUFFIX).ifPresent(parts::add);
        Directory whole = find(present, kept, "").orElse(null);
        if (whole != null) {
            // The number of an old store is used again once it is free.
            if (!kept.isPartial()
                    && (whole.modifiedEpochSecond() != kept.modifiedEpochSecond() || whole.bytes() != kept.bytes())) {
                throw new HostException("It was changed or replaced after the plan was created. Create a new plan.");
            }
            parts.add(whole);
        }
        return parts;
    }

    private static Optional<Directory> find(List<Directory> directories, KeptStore kept, String suffix) {
        return directories.stream()
                .filter(found -> found.name().equals(kept.name() + suffix)
                        && found.path().equals(kept.path() + suffix))
                .findFirst();
    }

    @Override
    public Set<Capability> capabilities() {
        return Set.of();
    }

    @Override
    public Outcome start(StartServer action) {
        return UNSUPPORTED;
    }

    @Override
    public Outcome stop(StopServer action) {
        return UNSUPPORTED;
    }

    @Override
    public Outcome restart(RestartServer action, boolean isReachable) {
        return UNSUPPORTED;
    }

    @Override
    public Outcome upgrade(UpgradeServer action, boolean isReachable) {
        return UNSUPPORTED;
    }

    @Override
    public Outcome retag(RetagServer action) {
        return UNSUPPORTED;
    }

    @Override
    public Outcome reload(ServerName server) {
        return UNSUPPORTED;
    }

    @Override
    public Outcome copy(ServerName server) {
        return UNSUPPORTED;
    }
}
