package io.stretchc.driver.kubernetes;

import io.stretchc.cluster.host.ServerLocation;
import io.stretchc.compiler.compile.AccountsArchive;
import io.stretchc.compiler.compile.PodLayout;
import io.stretchc.compiler.resolve.ClusterModel;
import io.stretchc.compiler.resolve.Role;
import io.stretchc.compiler.resolve.ServerModel;
import io.stretchc.driver.LostSites;
import io.stretchc.driver.Witnesses;
import io.stretchc.driver.kubernetes.ServersSecret.Entry;
import io.stretchc.language.topology.KubernetesSettings.MirroredSites;
import io.stretchc.language.topology.SiteName;
import io.stretchc.platform.template.PackagedText;
import io.stretchc.recovery.steps.ShellWord;
import java.util.Objects;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.stream.Collectors;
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
    void writeTo(ServersSecret secret) {
        var record = new StringBuilder(recordHeader() + "\n");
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

    private String recordHeader() {
        return "(lost servers of " + ServerLocation.toIdentifier(mirrored == null ? cluster.name() : mirrored.name())
                + ")";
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
                + "RECORD_HEADER=" + ShellWord.quote(recordHeader()) + "\n"
                + "RECORD_FOOTER=" + ShellWord.quote(RECORD_FOOTER) + "\n"
                + "OWN_RECORD=" + ShellWord.quote(ownRecord) + "\n"
                + "HOSTING_SITE=" + ShellWord.quote(hostingSite) + "\n"
                + call + "\n";
    }

    private String listOtherSites(ServerModel self) {
        if (mirrored != null) {
            return LostSites.identifierOf(mirrored.otherSite()) + " " + String.join(" ", mirrored.otherHosts());
        }
        var hostsBySite = new TreeMap<SiteName, StringJoiner>();
        cluster.servers().stream()
                .filter(other -> !Objects.equals(other.declaredSite(), self.declaredSite()))
                .forEach(other -> hostsBySite
                        .computeIfAbsent(
                                Objects.requireNonNull(other.declaredSite()),
                                site -> new StringJoiner(" ").add(LostSites.identifierOf(site)))
                        .add(other.host()));
        return hostsBySite.values().stream().map(StringJoiner::toString).collect(Collectors.joining("\n"));
    }
}
