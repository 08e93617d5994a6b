package io.stretchc.language.topology;

import java.util.List;
import java.util.TreeMap;

/**
 * How {@code apply} operates servers: manually, as local processes, through commands, over SSH, or on Kubernetes. Each command is a list of
 * arguments; if it is empty, the operation becomes a manual step.
 */
public record Lifecycle(
        Kind kind,
        List<String> start,
        List<String> stop,
        List<String> copy,
        List<String> reload,
        List<String> deploy,
        List<String> install,
        List<String> revert,
        List<String> setAside,
        List<String> check,
        SshSettings ssh,
        KubernetesSettings kubernetes) {
    /** Creates a lifecycle that uses neither SSH nor Kubernetes, and has no {@code check}. */
    public Lifecycle(
            Kind kind,
            List<String> start,
            List<String> stop,
            List<String> copy,
            List<String> reload,
            List<String> deploy,
            List<String> install,
            List<String> revert,
            List<String> setAside) {
        this(
                kind,
                start,
                stop,
                copy,
                reload,
                deploy,
                install,
                revert,
                setAside,
                List.of(),
                SshSettings.DEFAULT,
                KubernetesSettings.DEFAULT);
    }

    /** The default: every operation is a manual step. */
    public static final Lifecycle MANUAL = new Lifecycle(
            Kind.MANUAL, List.of(), List.of(), List.of(), List.of(), List.of(), List.of(), List.of(), List.of());

    /** The placeholders that differ between servers of one host. */
    private static final List<String> SERVER_PLACEHOLDERS = List.of("{server}", "{config}", "{store}");

    /** Returns whether the driver inspects the hosts or pods of servers, and installs their configurations itself. */
    public boolean managesHosts() {
        return kind == Kind.SSH || kind == Kind.KUBERNETES;
    }

    /** Returns the lifecycle of a topology that has only this site. */
    public Lifecycle forSite(SiteName site) {
        var targets = new TreeMap<>(kubernetes.sites());
        targets.keySet().retainAll(List.of(site));
        return new Lifecycle(
                kind,
                start,
                stop,
                copy,
                reload,
                deploy,
                install,
                revert,
                setAside,
                check,
                ssh,
                new KubernetesSettings(targets));
    }

    /** Returns a copy whose Kubernetes driver knows the other mirrored site. */
    public Lifecycle withMirroredSites(KubernetesSettings.MirroredSites sites) {
        var settings = new KubernetesSettings(kubernetes.sites(), sites);
        return new Lifecycle(kind, start, stop, copy, reload, deploy, install, revert, setAside, check, ssh, settings);
    }

    /** Returns whether {@code stop} or {@code start} cannot tell the servers of one host apart. */
    public boolean assumesOneServerPerHost() {
        return kind == Kind.COMMAND && (lacksServerPlaceholder(stop) || lacksServerPlaceholder(start));
    }

    private static boolean lacksServerPlaceholder(List<String> command) {
        return !command.isEmpty()
                && command.stream()
                        .noneMatch(argument -> SERVER_PLACEHOLDERS.stream().anyMatch(argument::contains));
    }

    /** Who starts and stops servers. */
    public enum Kind {
        MANUAL,
        PROCESS,
        COMMAND,
        SSH,
        KUBERNETES
    }
}
