package io.stretchc.compiler.check;

import io.stretchc.compiler.compile.AccountsArchive;
import io.stretchc.compiler.compile.PodLayout;
import io.stretchc.compiler.resolve.ClusterModel;
import io.stretchc.compiler.resolve.ResolvedTopology;
import io.stretchc.compiler.resolve.Role;
import io.stretchc.compiler.resolve.ServerModel;
import io.stretchc.compiler.resolve.Workload;
import io.stretchc.language.diag.Code;
import io.stretchc.language.diag.Path;
import io.stretchc.language.diag.Severity;
import io.stretchc.language.syntax.Diagnostics;
import io.stretchc.language.topology.KubernetesSettings;
import io.stretchc.language.topology.Lifecycle;
import io.stretchc.language.topology.SiteName;
import io.stretchc.language.topology.Topology;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Objects;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Checks that the servers of a topology with the Kubernetes driver can be pods of StatefulSets. */
final class KubernetesRules implements Rule {
    private static final int FEW_PODS = 20;
    private static final int FEW_USERS = 50;

    @Override
    public void check(ResolvedTopology topology, Diagnostics diagnostics) {
        if (topology.source().lifecycle().kind() != Lifecycle.Kind.KUBERNETES) {
            return;
        }
        checkSites(topology.source(), diagnostics);
        List<ServerModel> servers = topology.backbone()
                .all()
                .filter(server -> server.role() != Role.REPLACEMENT && !server.hasSchemaErrors())
                .toList();
        servers.stream().filter(server -> !Workload.canRun(server)).forEach(server -> reportName(server, diagnostics));
        checkStores(servers, diagnostics);
        checkMonitoring(topology.backbone().servers(), diagnostics);
        checkHostsDiffer(servers, diagnostics);
        checkReleases(servers.stream().filter(Workload::canRun).toList(), diagnostics);
        checkClustersOfReleases(servers.stream().filter(Workload::canRun).toList(), diagnostics);
        checkSecretNames(topology, servers, diagnostics);
        checkSecretSize(topology, servers, diagnostics);
    }

    /** Checks what the topology of one mirrored site does not show. */
    static void checkMirroredSites(ResolvedTopology both, Diagnostics diagnostics) {
        checkSites(both.source(), diagnostics);
        var firstOfEachRelease = new ArrayList<ServerModel>();
        for (ClusterModel cluster : both.clusters()) {
            var releases = new HashSet<String>();
            for (ServerModel server : cluster.servers()) {
                if (Workload.canRun(server) && releases.add(Workload.of(server).statefulSet())) {
                    firstOfEachRelease.add(server);
                }
            }
        }
        checkReleases(firstOfEachRelease, diagnostics);
    }

    /** Compiling the accounts takes time, and needs a valid topology. */
    private static void checkSecretSize(ResolvedTopology topology, List<ServerModel> servers, Diagnostics diagnostics) {
        long pods = servers.stream()
                .collect(Collectors.groupingBy(server -> String.valueOf(server.declaredSite()), Collectors.counting()))
                .values()
                .stream()
                .reduce(0L, Math::max);
        int users = topology.backbone().access().accounts().stream()
                .mapToInt(account -> 1 + account.users().size())
                .sum();
        boolean isSmall = pods <= FEW_PODS && users <= FEW_USERS;
        if (isSmall
                || !topology.doubts().isEmpty()
                || diagnostics.sorted().stream().anyMatch(finding -> finding.severity() == Severity.ERROR)) {
            return;
        }
        long bytes = AccountsArchive.estimateSecretBytes(topology.backbone(), pods);
        if (bytes > AccountsArchive.MAX_SECRET_BYTES) {
            diagnostics.add(Code.TP119, Path.ROOT.child("lifecycle"), """
                    A failover or a change may stop: the Secret of a site would need about %s KiB, and Kubernetes allows 1024.

                    Use fewer accounts or users, or move password hashes into included files.""", bytes / 1024);
        }
    }

    private static void checkSites(Topology topology, Diagnostics diagnostics) {
        for (SiteName site :
                new TreeSet<>(topology.lifecycle().kubernetes().sites().keySet())) {
            if (topology.site(site).isEmpty()) {
                diagnostics.add(
                        Code.TP116, Path.ROOT.child("lifecycle").child("sites").child(site.text()), """
                        The topology has no site `%s`.

                        Use the name of a site under `sites`.""", site);
            }
        }
    }

    private static void reportName(ServerModel server, Diagnostics diagnostics) {
        diagnostics.add(Code.TP116, server.path(), """
                The %s `%s` cannot run on Kubernetes, which does not allow its name.

                Name it like a pod, such as `east-0`: a short name in lower case, a hyphen and a number.""", server.role().title(), server.name());
    }

    private static void checkStores(List<ServerModel> servers, Diagnostics diagnostics) {
        servers.stream()
                .filter(server -> !server.storeDir().startsWith("/"))
                .findFirst()
                .ifPresent(server -> diagnostics.add(Code.TP116, server.path(), """
                        Server `%s` would lose its data with its pod: its `store_dir` is relative, and so not on a volume.

                        Remove `store_dir`, or set an absolute path.""", server.name()));
    }

    private static void checkMonitoring(List<ServerModel> servers, Diagnostics diagnostics) {
        servers.stream()
                .filter(server -> server.monitoring().listen() != null
                        && Machines.isLoopback(server.monitoring().listen()))
                .findFirst()
                .ifPresent(server -> diagnostics.add(Code.TP116, server.path(), """
                        Kubernetes would keep restarting server `%s`: its probes cannot reach a monitoring port on loopback.

                        Remove `monitor_listen`.""", server.name()));
    }

    private static void checkHostsDiffer(List<ServerModel> servers, Diagnostics diagnostics) {
        var byHost = new HashMap<String, ServerModel>();
        for (ServerModel server : servers) {
            ServerModel other = byHost.putIfAbsent(server.host(), server);
            if (other != null) {
                diagnostics.add(Code.TP116, server.path(), """
                        `%s` and `%s` have the same host, but each is a pod with an address of its own.

                        Remove `host` to use the pod's DNS name, or give each server another.""", other.name(), server.name());
                return;
            }
        }
    }

    private static void checkReleases(List<ServerModel> servers, Diagnostics diagnostics) {
        var firstByRelease = new HashMap<String, ServerModel>();
        for (ServerModel server : servers) {
            String release = Workload.of(server).statefulSet();
            ServerModel first = firstByRelease.putIfAbsent(release, server);
            if (first != null && !canShareTemplate(first, server)) {
                diagnostics.add(Code.TP116, server.path(), """
                        `%s` and `%s` are pods of the StatefulSet `%s`, but differ in their site, ports, monitoring or
                        `store_dir`.

                        Give them the same values, or rename one so that it belongs to another release.""", first.name(), server.name(), release);
            }
        }
    }

    private static void checkClustersOfReleases(List<ServerModel> servers, Diagnostics diagnostics) {
        var firstByRelease = new HashMap<String, ServerModel>();
        for (ServerModel server : servers) {
            ServerModel first = firstByRelease.putIfAbsent(Workload.of(server).statefulSet(), server);
            if (first != null
                    && first.site() != null
                    && first.site().equals(server.site())
                    && !first.cluster().equals(server.cluster())) {
                diagnostics.add(
                        Code.TP116,
                        server.path(),
                        """
                        `%s` and `%s` are pods of one Helm release, but are in the clusters `%s` and `%s`.

                        Give each cluster of the site its own release: rename `%s`, for example to `%s`.""",
                        first.name(),
                        server.name(),
                        first.cluster(),
                        server.cluster(),
                        server.name(),
                        Workload.suggestPod(server));
            }
        }
    }

    /** Names of objects are in lower case, so different names of clusters or sites can result in the same one. */
    private static void checkSecretNames(
            ResolvedTopology topology, List<ServerModel> servers, Diagnostics diagnostics) {
        KubernetesSettings settings = topology.source().lifecycle().kubernetes();
        if (!topology.backbone().isSuperCluster()
                && settings.sites().values().stream().allMatch(target -> target.formerName() == null)) {
            return;
        }
        var firstByPlace = new LinkedHashMap<List<String>, ServerModel>();
        servers.forEach(server ->
                firstByPlace.putIfAbsent(List.of(server.cluster(), String.valueOf(server.declaredSite())), server));
        var firstBySecret = new HashMap<List<@Nullable String>, ServerModel>();
        for (ServerModel server : firstByPlace.values()) {
            KubernetesSettings.Target target = settings.targetOf(server.declaredSite());
            String secret = PodLayout.of(topology, server).serversSecret();
            ServerModel other =
                    firstBySecret.putIfAbsent(Arrays.asList(target.context(), target.namespace(), secret), server);
            if (other != null) {
                diagnostics.add(Code.TP116, server.path(), """
                        `%s` and `%s` differ in their site or cluster, but would share the Secret `%s`.

                        Rename a site or a cluster, or give the sites different namespaces.""", other.name(), server.name(), secret);
            }
        }
    }

    private static boolean canShareTemplate(ServerModel first, ServerModel second) {
        return Objects.equals(first.site(), second.site())
                && first.ports().equals(second.ports())
                && first.monitoring().equals(second.monitoring())
                && first.storeDir().equals(second.storeDir());
    }
}
