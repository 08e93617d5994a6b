package io.stretchc.recovery.plan.hosts;

import io.stretchc.language.topology.Lifecycle;
import io.stretchc.language.topology.ServerVersion;
import io.stretchc.language.topology.Topology;

/** The sentences about hosts that differ between machines with systemd and pods. */
public enum HostWording {
    SYSTEMD,
    KUBERNETES;

    public static HostWording of(Topology topology) {
        return topology.lifecycle().kind() == Lifecycle.Kind.KUBERNETES ? KUBERNETES : SYSTEMD;
    }

    /** Returns the word for the places in which servers run. */
    public String places() {
        return switch (this) {
            case SYSTEMD -> "hosts";
            case KUBERNETES -> "pods";
        };
    }

    String fencingStrategy() {
        return switch (this) {
            case SYSTEMD -> "The servers are stopped and masked, and keep their stores.";
            case KUBERNETES -> "The servers are stopped and lose their configuration files, but keep their stores.";
        };
    }

    String fencingInFailover() {
        return switch (this) {
            case SYSTEMD ->
                "A lost server must not serve again. The reachable hosts record the loss. A lost host"
                        + " that is down starts no server when it boots, and the next plan fences it.";
            case KUBERNETES ->
                "A lost server must not serve again. Every reachable site records the loss. If the"
                        + " Kubernetes API of the lost site is unreachable, the next plan fences its servers. Until"
                        + " then, the boot check keeps its pods from starting them.";
        };
    }

    String fencingByHand() {
        return switch (this) {
            case SYSTEMD -> "on each reachable host, stop the server and mask its systemd unit";
            case KUBERNETES -> "remove the file of each pod from the Secret of its site, then delete the pod";
        };
    }

    String undoFencing() {
        return switch (this) {
            case SYSTEMD -> "a plan that starts a server also unmasks it";
            case KUBERNETES -> "a plan that starts a server writes its file again";
        };
    }

    String preparationByHand(ServerVersion version) {
        return switch (this) {
            case SYSTEMD ->
                "on each host, install nats-server " + version
                        + " with the server's systemd unit, configuration, secrets and certificates";
            case KUBERNETES -> "create the Secret of each site, with the compiled configuration of each running server";
        };
    }

    String preparationReason() {
        return switch (this) {
            case SYSTEMD ->
                "Each server gets its own binary and configuration. Standby servers are installed in advance, so that a"
                        + " failover only has to start them.";
            case KUBERNETES ->
                "The Secret of each site records its servers. A running server gets its file now, so that it"
                        + " starts again if Kubernetes replaces its pod.";
        };
    }

    String reachAllHosts() {
        return switch (this) {
            case SYSTEMD -> "Make all hosts reachable, then run this command again.";
            case KUBERNETES -> "Wait until all pods run, then run this command again.";
        };
    }

    String adoptExistingCluster() {
        return switch (this) {
            case SYSTEMD ->
                "To keep that cluster, start its servers with their own systemd unit, and set `lifecycle.unit`"
                        + " to adopt them. Otherwise, move the stores away.";
            case KUBERNETES ->
                "To keep that cluster, restore the Secrets with its configurations. Otherwise, give the"
                        + " pods new volume claims.";
        };
    }

    /** Says why a server that the driver does not manage would escape fencing. */
    public String unmanagedCause() {
        return switch (this) {
            case SYSTEMD -> "has no boot check";
            case KUBERNETES -> "is not adopted yet";
        };
    }
}
