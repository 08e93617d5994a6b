package io.stretchc.driver.kubernetes;

import io.stretchc.cluster.host.ServerLocation;
import io.stretchc.driver.HostException;
import io.stretchc.driver.kubernetes.ServersSecret.Entry;
import io.stretchc.driver.kubernetes.ServersSecret.Status;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.SiteName;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.steps.HostAction.FenceServers;
import io.stretchc.recovery.steps.HostAction.FenceServers.Cause;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * Records the loss of servers in every reachable site, removes their files and deletes their pods. Helm does not own the
 * files, so the new pods keep waiting whatever it does. A node that returns stops its deleted pods.
 */
final class KubernetesFencing {
    private final KubernetesHosts hosts;
    private final FenceServers action;
    private final List<ServerName> fenced = new ArrayList<>();
    private final List<ServerName> unmanaged = new ArrayList<>();
    private final Set<SiteName> unreachable = new TreeSet<>();

    KubernetesFencing(KubernetesHosts hosts, FenceServers action) {
        this.hosts = hosts;
        this.action = action;
    }

    String fence() throws HostException {
        var servers = new ArrayList<ServerPod>();
        for (ServerLocation server : action.fencedServers()) {
            servers.add(ServerPod.of(server.server(), server.role(), hosts));
        }
        if (action.cause() == Cause.FAILOVER) {
            recordLoss(servers);
        }
        for (KubernetesSite site :
                servers.stream().map(ServerPod::site).distinct().toList()) {
            fenceIn(
                    site,
                    servers.stream()
                            .filter(server -> server.site().equals(site))
                            .toList());
        }
        return describe();
    }

    private void recordLoss(List<ServerPod> servers) throws HostException {
        List<SiteInspection> sites = hosts.reachableSites();
        if (sites.isEmpty()) {
            throw new HostException("The Kubernetes API of no site is reachable, so the loss cannot be recorded.");
        }
        long epoch = hosts.epoch() + 1;
        for (SiteInspection site : sites) {
            site.site().update(secret -> servers.forEach(server -> secret.recordLoss(server.location(), epoch)));
            hosts.refresh(site.site());
        }
    }

    private void fenceIn(KubernetesSite site, List<ServerPod> servers) throws HostException {
        KubernetesSite.Objects objects;
        try {
            objects = hosts.inspection(site).objects();
        } catch (HostException e) {
            if (action.cause() != Cause.FAILOVER) {
                throw e;
            }
            unreachable.add(site.name());
            return;
        }
        List<ServerPod> due = servers.stream()
                .filter(server -> isDue(server, objects.secret()))
                .toList();
        site.update(secret -> due.forEach(server -> {
            secret.removeFile(server.pod());
            secret.setEntry(
                    server.pod(),
                    Entry.of(
                            server.location(),
                            Status.FENCED,
                            server.findEntry(secret).map(Entry::epoch).orElse(0L)));
        }));
        for (ServerPod server : due) {
            if (objects.statefulSet(server.workload())
                    .filter(set -> !set.template().isManaged())
                    .isPresent()) {
                unmanaged.add(server.location().server());
            } else {
                deletePod(server);
                fenced.add(server.location().server());
            }
        }
        hosts.refresh(site);
        if (!unmanaged.isEmpty() && action.cause() != Cause.FAILOVER) {
            throw new HostException(describeUnmanaged());
        }
    }

    /** A pod may have a later generation by now, or a server that a plan has started again. */
    private boolean isDue(ServerPod server, ServersSecret secret) {
        Optional<Entry> entry = secret.entry(server.pod());
        return entry.isEmpty()
                || (entry.get().is(server.location())
                        && (action.cause() != Cause.RETURNED || hosts.isLost(entry.get())));
    }

    /** In a failover, the server is known to be down, and the pod of a lost node would never end. */
    private void deletePod(ServerPod server) throws HostException {
        if (action.cause() == Cause.FAILOVER) {
            server.site().kubectl().delete("pod/" + server.pod());
        } else {
            new PodControl(server.site(), server.pod(), hosts.clock()).deleteAndAwaitEnd();
        }
    }

    private String describeUnmanaged() {
        return Messages.format("""
                %s cannot be fenced: [its|their] release does not have the values of the driver. Run `helm upgrade` with
                the values from `stretchc compile --format helm` before [its pod|their pods] can start again.""", unmanaged);
    }

    private String describe() {
        var sentences = new ArrayList<String>();
        if (!fenced.isEmpty()) {
            sentences.add(Messages.format("Fenced %s.", fenced));
        }
        if (!unmanaged.isEmpty()) {
            sentences.add(describeUnmanaged());
        }
        if (!unreachable.isEmpty()) {
            sentences.add(Messages.format("""
                    The Kubernetes API of %s is unreachable, so its servers are not fenced yet. The other sites have
                    recorded the loss. Run `plan` again as soon as that API responds.""", unreachable));
        }
        return sentences.isEmpty() ? "None of these servers needs to be stopped." : String.join(" ", sentences);
    }
}
