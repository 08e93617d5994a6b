package io.stretchc.driver.kubernetes;

import io.stretchc.cluster.host.ServerLocation;
import io.stretchc.compiler.compile.AccountsArchive;
import io.stretchc.compiler.compile.ClaimLimit;
import io.stretchc.compiler.compile.PodLayout;
import io.stretchc.compiler.resolve.Role;
import io.stretchc.compiler.resolve.Workload;
import io.stretchc.driver.CompiledServer;
import io.stretchc.driver.HostException;
import io.stretchc.driver.kubernetes.ServersSecret.Entry;
import io.stretchc.language.topology.ServerName;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.steps.Action;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** A server with the site and the pod in which it runs. */
record ServerPod(KubernetesSite site, ServerLocation location) {

    /** Finds the server of an action. Without a role, a name means its stand-in if that runs. */
    static ServerPod of(Action action, KubernetesHosts hosts) throws HostException {
        ServerName name = Objects.requireNonNull(action.server());
        Role role = action.role();
        return role == null ? runningAs(name, hosts) : of(name, role, hosts);
    }

    static ServerPod runningAs(ServerName name, KubernetesHosts hosts) throws HostException {
        for (SiteInspection site : hosts.reachableSites()) {
            for (ServerLocation server : site.occupants()) {
                if (server.role() == Role.STAND_IN
                        && server.server().equals(name)
                        && site.runsServer(SiteInspection.workloadOf(server))) {
                    return new ServerPod(site.site(), server);
                }
            }
        }
        return of(name, Role.SERVER, hosts);
    }

    /** A replacement and a regular server count as the same. Undeclared servers are found in the Secrets. */
    static ServerPod of(ServerName name, Role role, KubernetesHosts hosts) throws HostException {
        Predicate<ServerPod> matches = server ->
                server.location.server().equals(name) && !server.location.role().differsFrom(role);
        return hosts.sites().stream()
                .flatMap(site -> site.servers().stream().map(server -> new ServerPod(site, server.location())))
                .filter(matches)
                .findFirst()
                .or(() -> hosts.reachableSites().stream()
                        .flatMap(site -> site.occupants().stream().map(server -> new ServerPod(site.site(), server)))
                        .filter(matches)
                        .findFirst())
                .orElseThrow(() -> new HostException(Messages.format("""
                        No site of the topology has server `%s`. Keep its site in the topology until it is removed.""", name)));
    }

    Workload workload() {
        return SiteInspection.workloadOf(location);
    }

    String pod() {
        return workload().pod();
    }

    PodShell shell() {
        return site.shell(pod());
    }

    /** Returns the entry of the pod if it is this server's. */
    Optional<Entry> findEntry(ServersSecret secret) {
        return secret.entry(pod()).filter(entry -> entry.is(location));
    }

    /** Returns the server as the topology declares it; empty if it no longer does. */
    Optional<CompiledServer> findCompiled() {
        return site.servers().stream()
                .filter(server -> server.location().isSameInstance(location))
                .findFirst();
    }

    CompiledServer compiled() throws HostException {
        return findCompiled().orElseThrow(() -> new HostException("The topology has no " + location.describe() + "."));
    }

    /** Returns the compiled file of the server. */
    String configuration(KubernetesSite.Objects objects) throws HostException {
        return configurationWith(compiled().model().tags(), objects);
    }

    String configurationWith(List<String> tags, KubernetesSite.Objects objects) throws HostException {
        CompiledServer server = compiled();
        String own = objects.urls().addTo(server.configurationWith(tags), location);
        String flat = PodLayout.flatten(
                findStorageLimit(objects)
                        .map(bytes -> ClaimLimit.addTo(own, bytes))
                        .orElse(own),
                server.accounts());
        // An included file does not see the variables of the including one.
        return canExtractAccounts(objects) && !server.definesVariables() ? AccountsArchive.markIfLarge(flat) : flat;
    }

    /** The streams of a running server may need more than its claim, so its limit is never introduced or lowered. */
    Optional<Long> findStorageLimit(KubernetesSite.Objects objects) throws HostException {
        String store = compiled().model().storeDir();
        Optional<Long> claim = objects.statefulSet(workload()).flatMap(set -> set.findClaimBytes(store));
        return objects.secret()
                .file(pod())
                .map(file -> ClaimLimit.find(file).map(installed -> Math.max(installed, claim.orElse(0L))))
                .orElse(claim);
    }

    /** The script of the boot check does that, which templates of earlier versions do not run. */
    private boolean canExtractAccounts(KubernetesSite.Objects objects) {
        return Stream.concat(
                        objects.statefulSet(workload()).map(StatefulSet::template).stream(),
                        objects.pod(workload()).map(Pod::template).filter(PodTemplate::isManaged).stream())
                .allMatch(PodTemplate::hasBootCheck);
    }

    /** Names the server and its pod for a message. */
    String describe() {
        return location.describe() + " in pod " + Messages.quote(pod());
    }
}
