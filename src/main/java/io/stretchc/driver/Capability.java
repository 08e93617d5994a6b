package io.stretchc.driver;

import io.stretchc.language.topology.Lifecycle;
import io.stretchc.recovery.steps.Action;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** An operation that a {@link ServerRuntime} performs without the operator. */
public enum Capability {
    START,
    STOP,
    /** Give a running server a new configuration without a restart. */
    RELOAD,
    /** Replace the configuration of a server before it restarts. */
    DEPLOY,
    /** Install another version of nats-server. */
    INSTALL,
    /** Restore the configuration that a server has rejected. */
    REVERT,
    COPY_STORE,
    /** Rename a store, so that its server starts empty. */
    SET_ASIDE_STORE,
    /** Install servers on hosts that have nothing of them. */
    PREPARE,
    /** Keep a server from starting, also when its host boots. */
    FENCE;

    /** The capabilities of the drivers that run servers on this machine. */
    static final Set<Capability> OF_LOCAL_PROCESSES = Set.of(START, STOP, RELOAD, DEPLOY, INSTALL, COPY_STORE);

    /** Returns the capabilities of the runtime that a topology selects. */
    public static Set<Capability> declaredBy(Lifecycle lifecycle) {
        return switch (lifecycle.kind()) {
            case MANUAL -> Set.of();
            case PROCESS -> OF_LOCAL_PROCESSES;
            case COMMAND ->
                Stream.of(values())
                        .filter(capability -> !capability.commandIn(lifecycle).isEmpty())
                        .collect(Collectors.toUnmodifiableSet());
            case SSH, KUBERNETES -> Set.of(values());
        };
    }

    /** Returns whether commands would start a server that needs an empty store on whatever store it has. */
    public static boolean needsEmptyStoreConfirmation(Action action, Lifecycle lifecycle) {
        return lifecycle.kind() == Lifecycle.Kind.COMMAND
                && action.needsEmptyStore()
                && lifecycle.setAside().isEmpty()
                && declaredBy(lifecycle).containsAll(requiredBy(action));
    }

    /** Returns the capabilities without which an action is a manual step. */
    public static Set<Capability> requiredBy(Action action) {
        boolean restarts = action.restartedServer() != null;
        boolean changesFile = action.retaggedServer() != null;
        Set<Capability> required = EnumSet.noneOf(Capability.class);
        if (action.installs() != null) {
            required.add(INSTALL);
        }
        if (restarts && (changesFile || ServerFile.changesFeatureFlag(action))) {
            required.add(DEPLOY);
        }
        if (restarts || action.stoppedServer() != null) {
            required.add(STOP);
        }
        if (restarts || action.startedServer() != null) {
            required.add(START);
        }
        if (changesFile && !restarts) {
            required.add(RELOAD);
        }
        if (!action.serversToCopy().isEmpty()) {
            required.add(COPY_STORE);
        }
        if (!action.preparedServers().isEmpty()) {
            required.add(PREPARE);
        }
        if (!action.fencedServers().isEmpty()) {
            required.add(FENCE);
        }
        return required;
    }

    /** Returns the command of a lifecycle for this capability; empty if it has none. */
    List<String> commandIn(Lifecycle lifecycle) {
        return switch (this) {
            case START -> lifecycle.start();
            case STOP -> lifecycle.stop();
            case RELOAD -> lifecycle.reload();
            case DEPLOY -> lifecycle.deploy();
            case INSTALL -> lifecycle.install();
            case REVERT -> lifecycle.revert();
            case COPY_STORE -> lifecycle.copy();
            case SET_ASIDE_STORE -> lifecycle.setAside();
            case PREPARE, FENCE -> List.of();
        };
    }

    /** Returns the key of that command in the topology. */
    String lifecycleKey() {
        return name().toLowerCase(Locale.ROOT).replace("_store", "");
    }
}
