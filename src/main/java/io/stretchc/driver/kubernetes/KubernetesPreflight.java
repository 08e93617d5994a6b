package io.stretchc.driver.kubernetes;

import io.stretchc.cluster.host.ServerLocation;
import io.stretchc.compiler.resolve.Role;
import io.stretchc.compiler.resolve.Workload;
import io.stretchc.driver.CompiledServer;
import io.stretchc.driver.HostException;
import io.stretchc.driver.HostProblem;
import io.stretchc.driver.HostProblem.Kind;
import io.stretchc.language.topology.ServerName;
import io.stretchc.platform.system.Threads;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.plan.Plan;
import io.stretchc.recovery.steps.Action;
import io.stretchc.recovery.steps.Step;
import io.stretchc.recovery.steps.Trait;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Checks, before the first step, every site and pod that a plan touches. {@link PodChecks} has the checks of a pod. */
record KubernetesPreflight(KubernetesHosts hosts, Plan plan) {
    private static final int MAX_PARALLEL_CHECKS = 8;

    List<HostProblem> check(List<Step> steps) {
        List<Action> actions = steps.stream().map(Step::action).toList();
        Map<ServerPod, List<Action>> byServer;
        try {
            byServer = groupByServer(actions);
        } catch (HostException e) {
            return List.of(new HostProblem(plan.cluster(), Kind.NOT_MANAGED, e.getMessage()));
        }
        var siteChecks = new ArrayList<Callable<List<HostProblem>>>();
        for (KubernetesSite site : hosts.sites()) {
            List<ServerPod> servers = byServer.keySet().stream()
                    .filter(server -> server.site().equals(site))
                    .toList();
            siteChecks.add(() -> checkSite(site, servers, actions));
        }
        List<HostProblem> problems = runAll(siteChecks);
        if (!problems.isEmpty()) {
            return problems;
        }
        var checks = new PodChecks(hosts, plan);
        List<HostProblem> ofPods = runAll(byServer.entrySet().stream()
                .<Callable<List<HostProblem>>>map(entry -> () -> checks.check(entry.getKey(), entry.getValue()))
                .toList());
        return Stream.concat(ofPods.stream(), findSitesWithoutBootCheck()).toList();
    }

    private Stream<HostProblem> findSitesWithoutBootCheck() {
        return hosts.reachableSites().stream()
                .filter(site -> site.site().bootChecks().isFencingEnabled())
                .filter(site -> site.site().servers().stream()
                        .filter(server -> server.model().role() == Role.SERVER)
                        .flatMap(server -> site.objects().statefulSet(Workload.of(server.model())).stream())
                        .anyMatch(set ->
                                set.template().isManaged() && !set.template().hasBootCheck()))
                .map(site -> HostProblem.of("site " + site.site().name(), Kind.NO_BOOT_CHECK, """
                        If this site is lost and returns behind a partition, it can lose acknowledged messages: its pods have \
                        no boot check. Run `helm upgrade` with new values from `stretchc compile --format helm`, then `plan`."""));
    }

    private static List<HostProblem> runAll(List<Callable<List<HostProblem>>> checks) {
        return Threads.runAll(
                        "preflight",
                        MAX_PARALLEL_CHECKS,
                        checks,
                        RuntimeException.class,
                        () -> new IllegalStateException("interrupted"))
                .stream()
                .flatMap(List::stream)
                .toList();
    }

    /** Fencing is left out, because it must not depend on the lost site. */
    private Map<ServerPod, List<Action>> groupByServer(List<Action> actions) throws HostException {
        var byServer = new LinkedHashMap<ServerPod, List<Action>>();
        for (Action action : actions) {
            var servers = new ArrayList<ServerPod>();
            if (action.is(Trait.NEEDS_DRIVER) && action.server() != null) {
                servers.add(ServerPod.of(action, hosts));
            }
            for (ServerLocation prepared : action.preparedServers()) {
                servers.add(ServerPod.of(prepared.server(), prepared.role(), hosts));
            }
            for (ServerName copied : action.serversToCopy()) {
                servers.add(ServerPod.runningAs(copied, hosts));
            }
            servers.forEach(server ->
                    byServer.computeIfAbsent(server, key -> new ArrayList<>()).add(action));
        }
        return byServer;
    }

    /** A site that the plan declares lost need not be reachable. Its controller cannot reach the survivors either. */
    private List<HostProblem> checkSite(KubernetesSite site, List<ServerPod> servers, List<Action> actions) {
        List<Action> streamChanges =
                actions.stream().filter(NackCheck::conflictsWithResource).toList();
        boolean isReachable =
                hosts.reachableSites().stream().anyMatch(other -> other.site().equals(site));
        if (servers.isEmpty() && (streamChanges.isEmpty() || (!isReachable && mayBeDown(site)))) {
            return List.of();
        }
        String subject = "site " + site.name();
        var problems = new ArrayList<HostProblem>();
        try {
            checkPermissions(hosts.inspection(site), servers)
                    .ifPresent(text -> problems.add(new HostProblem(subject, Kind.ACCESS, text)));
            if (!streamChanges.isEmpty()) {
                new NackCheck(site.kubectl())
                        .findConflict(streamChanges)
                        .ifPresent(text -> problems.add(new HostProblem(subject, Kind.UNPLANNED_CHANGE, text)));
            }
        } catch (HostException e) {
            problems.add(new HostProblem(subject, Kind.ACCESS, e.getMessage()));
        }
        return problems;
    }

    /** Returns whether the plan needs none of a site's own servers to be reachable. */
    private boolean mayBeDown(KubernetesSite site) {
        List<ServerName> required = plan.steps().stream()
                .filter(step -> step.action().is(Trait.CHECKS_REACHABILITY))
                .flatMap(step -> step.after().stream())
                .flatMap(condition -> condition.reachableServers().stream())
                .filter(name -> !isServedByStandIn(name))
                .toList();
        return site.servers().stream()
                .map(CompiledServer::model)
                .noneMatch(server -> server.role() != Role.STAND_IN && required.contains(server.name()));
    }

    private boolean isServedByStandIn(ServerName name) {
        return hosts.inventory()
                .servers()
                .anyMatch(server -> server.isRunning()
                        && server.location().role() == Role.STAND_IN
                        && server.location().server().equals(name));
    }

    private static Optional<String> checkPermissions(SiteInspection site, List<ServerPod> servers)
            throws HostException {
        Optional<String> namespace = site.objects().statefulSets().values().stream()
                .map(set -> set.json().at("/metadata/namespace").asText())
                .findFirst()
                .or(() -> Optional.ofNullable(site.site().kubectl().target().namespace()));
        if (servers.isEmpty() || namespace.isEmpty()) {
            return Optional.empty(); // Without a release, the checks of the pods fail.
        }
        var needed = new ArrayList<>(Permission.FOR_SERVERS);
        if (servers.stream().anyMatch(server -> server.workload().isStandby())) {
            needed.addAll(Permission.FOR_STANDBYS);
        }
        List<Permission> missing = Permission.findMissing(needed, site.site().kubectl(), namespace.get());
        return missing.isEmpty()
                ? Optional.empty()
                : Optional.of(Messages.format(
                        """
                In the namespace `%s`, this user may not %s. Bind the role from the manual's page on Kubernetes.""",
                        namespace.get(),
                        missing.stream().map(Permission::toString).collect(Collectors.joining(", "))));
    }
}
