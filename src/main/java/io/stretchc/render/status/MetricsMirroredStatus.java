package io.stretchc.render.status;

import static io.stretchc.render.status.Exposition.oneIf;

import io.stretchc.change.survival.FaultTolerance;
import io.stretchc.cluster.status.report.Health;
import io.stretchc.compiler.mirroring.SiteRoles;
import io.stretchc.language.topology.SiteName;
import io.stretchc.platform.json.JsonResult;
import io.stretchc.recovery.mirroring.status.MirrorStatus;
import io.stretchc.recovery.mirroring.status.MirroredStatus;
import io.stretchc.recovery.mirroring.status.MirroringProblem;
import io.stretchc.recovery.mirroring.status.MirroringStatus;
import io.stretchc.recovery.steps.StreamId;
import io.stretchc.render.status.Exposition.Gauge;
import io.stretchc.render.status.Exposition.Label;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;

/**
 * Renders the status of mirrored clusters as OpenMetrics: the mirroring under the name of the topology, and the ordinary
 * metrics of each site under the name of its cluster. A value that is unknown has no sample.
 */
public final class MetricsMirroredStatus {
    private static final List<MirroringProblem.Kind> WITH_MESSAGES = List.of(
            MirroringProblem.Kind.UNMIRRORED_MESSAGES,
            MirroringProblem.Kind.DELETIONS_NOT_MIRRORED,
            MirroringProblem.Kind.LEFT_IN_STANDBY,
            MirroringProblem.Kind.SAVED_TAIL);

    private final Exposition exposition = new Exposition();
    private final MirroredStatus status;
    private final MirroringStatus mirroring;

    private MetricsMirroredStatus(MirroredStatus status) {
        this.status = status;
        this.mirroring = status.mirroring();
    }

    /**
     * Renders all metrics.
     *
     * @param faultTolerances that of each reachable site
     * @param backedUpUntil for each stream, the time up to which a backup has its messages; empty without {@code --backups}
     */
    public static String render(
            MirroredStatus status,
            Map<SiteName, FaultTolerance> faultTolerances,
            SortedMap<StreamId, Instant> backedUpUntil) {
        var metrics = new MetricsMirroredStatus(status);
        var ofTopology = new MetricsStatus(metrics.exposition, status.name());
        ofTopology.addObservationTime(status.mirroring().time());
        metrics.addRoles();
        metrics.addMirrors();
        metrics.addProblems();
        for (MirroredStatus.Site site : status.sites()) {
            var ofSite = new MetricsStatus(metrics.exposition, site.cluster());
            if (site.status() == null) {
                ofSite.addUnreachableServers(site.name(), site.servers());
            } else {
                ofSite.addCluster(site.status(), Objects.requireNonNull(faultTolerances.get(site.name())));
            }
        }
        ofTopology.addBackupTimes(backedUpUntil);
        return metrics.exposition.render();
    }

    private void addRoles() {
        Gauge health = gauge("health", "1 for the current health of both sites and their mirroring, 0 for all others.");
        Health current = status.health();
        for (Health each : Health.values()) {
            health.addSample(oneIf(each == current), new Label("state", JsonMirroredStatus.wordOf(each)));
        }
        Gauge up = gauge("site_up", "1 if a server of the site is reachable.");
        status.sites()
                .forEach(site -> up.addSample(
                        oneIf(site.status() != null),
                        new Label("site", site.name().text())));
        SiteRoles roles = mirroring.roles();
        if (roles != null) {
            Gauge primary = gauge(
                    "primary", "1 if the site is the primary, by the roles that the reachable sites have recorded.");
            status.sites()
                    .forEach(site -> primary.addSample(
                            oneIf(mirroring.isPrimary(site.name())),
                            new Label("site", site.name().text())));
            gauge("epoch", "Number of switchovers and failovers so far.").addSample(roles.epoch());
        }
    }

    private void addMirrors() {
        Gauge streams = gauge("streams", "Number of declared streams whose mirror is in this state.");
        for (MirrorStatus.State state : MirrorStatus.State.values()) {
            streams.addSample(
                    mirroring.mirrors().stream()
                            .filter(mirror -> mirror.state() == state)
                            .count(),
                    new Label("state", JsonResult.word(state)));
        }
        Gauge messages =
                gauge("lag_messages", "Upper bound for the messages that the mirror lacks. Absent if it is unknown.");
        Gauge seconds = gauge(
                "lag_seconds",
                "Age of the oldest message that the mirror lacks, or 0 if it lacks none. Absent if it is unknown.");
        for (MirrorStatus mirror : mirroring.mirrors()) {
            Label[] labels = {
                new Label("account", mirror.stream().account()),
                new Label("stream", mirror.stream().name())
            };
            Optional.ofNullable(mirror.missing()).ifPresent(missing -> messages.addSample(missing, labels));
            mirror.lagAt(mirroring.time()).ifPresent(lag -> seconds.addSample(Exposition.formatSeconds(lag), labels));
        }
        Gauge checkpoint = gauge(
                "checkpoint_timestamp_seconds",
                "Unix time at which the consumer positions were saved in the standby, or 0 if they were not. Absent without a standby.");
        for (MirroringStatus.SavedPositions saved : mirroring.checkpoints()) {
            checkpoint.addSample(
                    Objects.requireNonNullElse(saved.time(), Instant.EPOCH).getEpochSecond(),
                    new Label("account", saved.account()));
        }
    }

    private void addProblems() {
        Gauge problems = gauge("problems", "Number of problems of this kind between the sites.");
        for (MirroringProblem.Kind kind : MirroringProblem.Kind.values()) {
            problems.addSample(mirroring.problemsOf(kind).size(), new Label("problem", JsonResult.word(kind)));
        }
        Gauge messages = gauge("problem_messages", "Number of messages that the problems of this kind affect.");
        for (MirroringProblem.Kind kind : WITH_MESSAGES) {
            messages.addSample(
                    mirroring.problemsOf(kind).stream()
                            .mapToLong(MirroringProblem::messages)
                            .sum(),
                    new Label("problem", JsonResult.word(kind)));
        }
    }

    private Gauge gauge(String shortName, String help) {
        return exposition.gauge(status.name(), "mirroring_" + shortName, help);
    }
}
