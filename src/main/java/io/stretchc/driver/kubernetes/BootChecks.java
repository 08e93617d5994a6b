package io.stretchc.driver.kubernetes;

import io.stretchc.cluster.host.ServerLocation;
import io.stretchc.compiler.compile.AccountsArchive;
import io.stretchc.compiler.compile.PodLayout;
import io.stretchc.compiler.resolve.ClusterModel;
import io.stretchc.compiler.resolve.HostPort;
import io.stretchc.compiler.resolve.Role;
import io.stretchc.compiler.resolve.ServerModel;
import io.stretchc.driver.LostSites;
import io.stretchc.driver.Witnesses;
import io.stretchc.driver.kubernetes.ServersSecret.Entry;
import io.stretchc.language.topology.KubernetesSettings.MirroredSites;
import io.stretchc.language.topology.SiteName;
import io.stretchc.platform.template.PackagedText;
import io.stretchc.recovery.steps.ShellWord;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Generates the scripts that keep the pods of a lost site from serving, even if no plan could reach that site. A server
 * starts only on one of these grounds:
 *
 * <ul>
 *   <li>{@code apply} has given its pod a permit, which lasts for one start.
 *   <li>One of its {@link Witnesses} is running.
 *   <li>Every other site serves a record of lost servers that does not have it. {@link LostSites} need not answer.
 * </ul>
 *
 * <p>A record begins with the cluster of the pod that serves it. Clusters can share the address of a load balancer, so
 * the check accepts only the record of the cluster that it has asked.
 *
 * <p>The same script extracts the {@link AccountsArchive} first.
 *
 * @param mirrored null unless the cluster is a mirrored site. The record of the other one then counts
 */
record BootChecks(
        ClusterModel cluster,
        boolean isFencingEnabled,
        @Nullable MirroredSites mirrored) {
    /** In memory, so that it does not outlast a power failure. */
    static final String PERMIT = "/dev/shm/stretchc-permit";

    private static final String FUNCTIONS =
            Witnesses.SHELL_FUNCTION + LostSites.SHELL_FUNCTIONS + PackagedText.read("driver/kubernetes/boot-check.sh");

    private static final String RECORD_FOOTER = "(end)";

    /** Brings the record and the checks in the Secret of a site up to date with its entries. */
    void writeTo(ServersSecret secret, PodLayout layout) {
        var record = new StringBuilder("(lost servers of " + ServerLocation.toIdentifier(layout.cluster()) + ")\n");
        secret.losses().forEach((instance, epoch) -> record.append(formatLoss(instance, epoch) + "\n"));
        secret.setLossRecord(record + RECORD_FOOTER + "\n");
        String sitesRecord =
                record.toString().lines().filter(LostSites::isAboutSite).collect(Collectors.joining("\n"));
        secret.entries().forEach((pod, entry) -> {
            String extraction = secret.file(pod)
                    .filter(AccountsArchive::isMarked)
                    .map(file -> AccountsArchive.EXTRACT_SCRIPT)
                    .orElse("");
            if (secret.file(pod).isPresent() && isFencingEnabled && !needsNoWitness(entry)) {
                findScript(entry, sitesRecord).ifPresent(script -> secret.setBootCheck(pod, extraction + script));
            } else if (extraction.isEmpty()) {
                secret.removeBootCheck(pod);
            } else {
                secret.setBootCheck(pod, extraction);
            }
        });
    }

    /** Returns the line of the record that declares a server lost. */
    static String formatLoss(String instance, long epoch) {
        return instance + " " + epoch;
    }

    /** Returns whether the check of a pod asks the other sites of the topology, or need not. */
    boolean asksOtherSites(ServersSecret secret, String pod) {
        return !isFencingEnabled
                || secret
                        .entry(pod)
                        .filter(entry -> secret.file(pod).isPresent() && !needsNoWitness(entry))
                        .flatMap(this::findServer)
                        .stream()
                        .allMatch(server -> secret.bootCheck(pod)
                                .orElse("")
                                .endsWith(" " + ShellWord.quote(listOtherSites(server)) + "\n"));
    }

    private boolean needsNoWitness(Entry entry) {
        return findServer(entry)
                .filter(server -> Witnesses.of(server, cluster).isEmpty())
                .isPresent();
    }

    /** A server that the topology no longer has keeps the check that it had. */
    private Optional<String> findScript(Entry entry, String ownRecord) {
        return findServer(entry)
                .flatMap(server ->
                        Witnesses.of(server, cluster).map(witnesses -> toScript(server, entry, witnesses, ownRecord)));
    }

    private Optional<ServerModel> findServer(Entry entry) {
        return cluster.all()
                .filter(server -> server.isDeclared() && entry.is(ServerLocation.of(server)))
                .findFirst();
    }

    private String toScript(ServerModel server, Entry entry, Witnesses witnesses, String ownRecord) {
        // Mirrored sites count their epochs apart, so any record of the other one counts until a start removes it.
        long epoch = mirrored == null ? entry.epoch() : 0;
        String call = ShellWord.joinQuoted(
                "check_evidence",
                entry.location().instance(),
                String.valueOf(epoch),
                witnesses.toLines(),
                listOtherSites(server));
        String hostingSite = server.role() == Role.STAND_IN
                ? LostSites.identifierOf(Objects.requireNonNull(server.declaredSite()))
                : "";
        return FUNCTIONS
                + "PERMIT=" + PERMIT + "\n"
                + "LOSS_RECORD_PORT=" + PodLayout.LOSS_RECORD_PORT + "\n"
                + "RECORD_FOOTER=" + ShellWord.quote(RECORD_FOOTER) + "\n"
                + "OWN_RECORD=" + ShellWord.quote(ownRecord) + "\n"
                + "HOSTING_SITE=" + ShellWord.quote(hostingSite) + "\n"
                + call + "\n";
    }

    private String listOtherSites(ServerModel self) {
        if (mirrored != null) {
            return LostSites.identifierOf(mirrored.otherSite()) + " "
                    + mirrored.otherHosts().stream()
                            .map(host -> toSource(host, mirrored.name()))
                            .collect(Collectors.joining(" "));
        }
        return cluster.servers().stream()
                .flatMap(other -> Stream.ofNullable(other.declaredSite()))
                .filter(site -> !site.equals(self.declaredSite()))
                .distinct()
                .sorted()
                .map(site -> LostSites.identifierOf(site) + " " + listSources(site, self))
                .collect(Collectors.joining("\n"));
    }

    /** The addresses of the gateways come first: behind a load balancer, other sites may not reach the pods. */
    private String listSources(SiteName site, ServerModel self) {
        Stream<String> gateways = cluster.gatewaysOf(self).stream()
                .filter(remote -> isOnlyIn(remote.name(), site))
                .flatMap(remote ->
                        remote.hosts().stream().map(address -> toSource(HostPort.parseHost(address), remote.name())));
        Stream<String> pods = cluster.servers().stream()
                .filter(server -> site.equals(server.declaredSite()))
                .map(server -> toSource(server.host(), server.cluster()));
        return Stream.concat(gateways, pods).distinct().collect(Collectors.joining(" "));
    }

    /** The load balancer of a stretched cluster may lead to any of its sites, even to the one that asks. */
    private boolean isOnlyIn(String clusterName, SiteName site) {
        List<ServerModel> servers = cluster.serversOfCluster(clusterName);
        return !servers.isEmpty() && servers.stream().allMatch(server -> site.equals(server.declaredSite()));
    }

    private static String toSource(String host, String clusterName) {
        return host + "/" + ServerLocation.toIdentifier(clusterName);
    }
}
