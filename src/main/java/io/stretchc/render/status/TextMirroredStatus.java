package io.stretchc.render.status;

import io.stretchc.cluster.status.report.ClusterStatus;
import io.stretchc.cluster.status.report.Health;
import io.stretchc.cluster.status.report.SiteOverview;
import io.stretchc.cluster.status.report.StreamStatus;
import io.stretchc.compiler.mirroring.SiteRoles;
import io.stretchc.language.diag.Severity;
import io.stretchc.language.topology.SiteName;
import io.stretchc.platform.json.JsonResult;
import io.stretchc.platform.text.Grouping;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.mirroring.status.MirrorStatus;
import io.stretchc.recovery.mirroring.status.MirroredStatus;
import io.stretchc.recovery.mirroring.status.MirroringProblem;
import io.stretchc.recovery.mirroring.status.MirroringStatus;
import io.stretchc.render.FindingGroup;
import io.stretchc.render.Screen;
import io.stretchc.render.TextTable;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Renders the status of mirrored clusters for a terminal: the exposure, the sites, the mirrors, and what to do. */
public record TextMirroredStatus(Screen screen, TextStatus.Layout layout) {
    private static final String UNKNOWN = "unknown";

    public String render(MirroredStatus status) {
        var text = new TextStatus(screen, layout);
        MirroringStatus mirroring = status.mirroring();
        String health = screen.highlight(
                TextStatus.colourOf(status.health()), status.health().title());
        String summary = text.renderField("Cluster:", Messages.sanitize(status.name()) + " (mirrored)")
                + text.renderField("Health:", health + ": " + status.cause())
                + text.renderField("Primary:", describePrimary(mirroring))
                + text.renderField("Exposure:", describeExposure(mirroring))
                + text.renderField("Checkpoint:", describeCheckpoint(mirroring));
        String siteDetails = status.sites().stream()
                .flatMap(site -> Stream.ofNullable(site.status())
                        .filter(this::hasDetails)
                        .map(cluster -> isStandby(site.name(), mirroring)
                                ? text.renderFindings(cluster, "This site is the standby; clients use the primary.")
                                : text.renderFindings(cluster)))
                .collect(Collectors.joining("\n"));
        return TextStatus.joinSections(
                summary,
                renderSites(status),
                renderMirrors(mirroring),
                text.renderList("Problems:", describe(mirroring, Severity.ERROR)),
                text.renderList("Warnings:", describe(mirroring, Severity.WARNING)),
                siteDetails,
                status.sites().stream()
                        .flatMap(site -> Stream.ofNullable(site.status()))
                        .filter(site -> !hasDetails(site))
                        .map(site -> text.renderStores(site.stores()))
                        .distinct()
                        .collect(Collectors.joining()),
                text.renderNextSteps(status.nextSteps()));
    }

    private static boolean isStandby(SiteName site, MirroringStatus mirroring) {
        return mirroring.roles() != null && !mirroring.isPrimary(site);
    }

    private boolean hasDetails(ClusterStatus site) {
        return layout == TextStatus.Layout.WIDE
                || site.overview().health() != Health.HEALTHY
                || !site.warnings().isEmpty()
                || site.overview().streams().stream()
                        .anyMatch(stream -> stream.condition() != StreamStatus.Condition.ONE_SITE);
    }

    private static String describePrimary(MirroringStatus mirroring) {
        SiteRoles roles = mirroring.roles();
        String recorded =
                roles == null ? UNKNOWN : Messages.sanitize(roles.primary().text()) + " (epoch " + roles.epoch() + ")";
        return mirroring.isPrimary(mirroring.declaredPrimary())
                ? recorded
                : recorded + "; the topology names "
                        + Messages.sanitize(mirroring.declaredPrimary().text());
    }

    private static String describeExposure(MirroringStatus mirroring) {
        if (mirroring.has(MirroringProblem.Kind.NO_STANDBY)) {
            return "Nothing is mirrored until the failback.";
        }
        List<MirrorStatus> mirrored = mirroring.mirrors().stream()
                .filter(mirror -> mirror.state() != MirrorStatus.State.OPTED_OUT)
                .toList();
        long absent = mirrored.stream()
                .filter(mirror -> mirror.state() == MirrorStatus.State.MISSING)
                .count();
        long unknown =
                mirrored.stream().filter(mirror -> mirror.missing() == null).count() - absent;
        long missing = mirrored.stream()
                .flatMap(mirror -> Stream.ofNullable(mirror.missing()))
                .mapToLong(Long::longValue)
                .sum();
        int withoutMirror = mirroring.mirrors().size()
                - mirrored.size()
                + mirroring.problemsOf(MirroringProblem.Kind.UNDECLARED).size();
        long unsupported = mirroring.problemsOf(MirroringProblem.Kind.UNSUPPORTED).stream()
                .map(MirroringProblem::stream)
                .distinct()
                .count();
        var sentences = new ArrayList<String>();
        if (unsupported > 0) {
            sentences.add(Messages.format(
                    "%s [stream is|streams are] not protected, because of unsupported settings.", unsupported));
        }
        if (absent > 0) {
            sentences.add(Messages.format("%s [mirror is|mirrors are] missing.", absent));
        }
        if (unknown > 0) {
            sentences.add(Messages.format("It is unknown what a failover would lose of %s [stream|streams].", unknown));
        }
        if (missing > 0) {
            Duration oldest = mirrored.stream()
                    .flatMap(mirror -> mirror.lagAt(mirroring.time()).stream())
                    .max(Comparator.naturalOrder())
                    .orElseThrow();
            sentences.add(Messages.format(
                    "The mirrors lack up to %s [message|messages], the oldest from %s ago.",
                    missing, formatAge(oldest)));
        } else if (absent + unknown + unsupported == 0 && !mirrored.isEmpty()) {
            sentences.add("The mirrors have every message.");
        }
        if (withoutMirror > 0 || mirrored.isEmpty()) {
            sentences.add(
                    Messages.format("%s [stream has|streams have] opted out or [is|are] undeclared.", withoutMirror));
        }
        return String.join(" ", sentences);
    }

    private static String describeCheckpoint(MirroringStatus mirroring) {
        List<MirroringStatus.SavedPositions> checkpoints = mirroring.checkpoints();
        if (mirroring.has(MirroringProblem.Kind.NO_STANDBY)
                || checkpoints.stream().anyMatch(saved -> saved.time() == null)) {
            return "none";
        }
        return checkpoints.stream()
                .flatMap(saved -> Stream.ofNullable(saved.time()))
                .min(Comparator.naturalOrder())
                .map(time -> "consumer positions saved " + formatAge(Duration.between(time, mirroring.time())) + " ago")
                .orElse(UNKNOWN);
    }

    private String renderSites(MirroredStatus status) {
        TextTable table = screen.newTable().addRow("SITE", "ROLE", "HEALTH", "UP", "DETAIL");
        for (MirroredStatus.Site site : status.sites()) {
            ClusterStatus cluster = site.status();
            int up = cluster == null
                    ? 0
                    : cluster.overview().sites().stream()
                            .mapToInt(SiteOverview::up)
                            .sum();
            table.addRow(
                    Messages.sanitize(site.name().text()),
                    JsonResult.word(status.mirroring().roleOf(site.name())),
                    cluster == null
                            ? "UNREACHABLE"
                            : cluster.overview().health().title(),
                    up + "/" + site.servers().size(),
                    cluster == null ? site.failure() : cluster.overview().cause());
        }
        return table.render("");
    }

    private String renderMirrors(MirroringStatus mirroring) {
        List<MirrorStatus> mirrors = mirroring.mirrors();
        int limit = layout == TextStatus.Layout.WIDE ? mirrors.size() : TextStatus.MAX_STREAMS;
        TextTable table = screen.newTable().addRow("STREAM", "MIRROR", "MISSING", "OLDEST MISSING");
        for (MirrorStatus mirror : mirrors.stream().limit(limit).toList()) {
            boolean hasMirror =
                    mirror.state() != MirrorStatus.State.OPTED_OUT && mirror.state() != MirrorStatus.State.MISSING;
            String noValue = hasMirror && mirror.missing() == null ? UNKNOWN : "-";
            table.addRow(
                    Messages.sanitize(mirror.stream().path()),
                    mirror.state().title(),
                    mirror.missing() == null ? noValue : Messages.formatNumber(mirror.missing()),
                    mirror.oldestMissing() == null
                            ? noValue
                            : formatAge(mirror.lagAt(mirroring.time()).orElseThrow()));
        }
        if (mirrors.size() <= limit) {
            return table.hasBody() ? table.render("") : "";
        }
        String counts = Grouping.byKey(mirrors.subList(limit, mirrors.size()), MirrorStatus::state).stream()
                .map(group -> group.size() + " " + group.get(0).state().title())
                .collect(Collectors.joining(", "));
        return table.render("") + "and " + (mirrors.size() - limit) + " more (" + counts + "); `--wide` lists all\n";
    }

    private static List<String> describe(MirroringStatus mirroring, Severity severity) {
        return describe(mirroring.problems().stream()
                .filter(problem -> problem.severity() == severity)
                .toList());
    }

    /** Returns one text for all problems that differ only in their stream. */
    static List<String> describe(List<MirroringProblem> problems) {
        return FindingGroup.group(problems, problem -> problem.stream() == null ? problem : problem.kind()).stream()
                .map(TextStatus::describeGroup)
                .toList();
    }

    private static String formatAge(Duration age) {
        if (age.toHours() >= 2) {
            return age.toHours() + " h";
        }
        return age.toMinutes() >= 2 ? age.toMinutes() + " min" : Math.max(0, age.toSeconds()) + " s";
    }
}
