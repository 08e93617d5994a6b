package io.stretchc.render;

import io.stretchc.cluster.status.ClusterState;
import io.stretchc.cluster.status.ClusterStatus;
import io.stretchc.cluster.status.MetaStatus;
import io.stretchc.cluster.status.NextStep;
import io.stretchc.cluster.status.Problem;
import io.stretchc.cluster.status.ServerStatus;
import io.stretchc.cluster.status.SiteStatus;
import io.stretchc.cluster.status.SplitBrain;
import io.stretchc.compiler.resolve.Role;
import io.stretchc.platform.json.JsonResult;
import io.stretchc.platform.text.Messages;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Renders the status of a cluster for a terminal: its state, sites and servers, the stream problems, and what to do.
 */
public record TextStatus(Screen screen) {
    private static final int MAX_PROBLEM_GROUPS = 20;
    private static final int MAX_WARNINGS = 12;
    private static final int MAX_STREAMS_PER_GROUP = 8;

    public String render(ClusterStatus status) {
        var text = new TextLines().add(renderHeadline(status) + "\n");
        if (status.splitBrain() != null) {
            text.add(renderSplitBrain(status.splitBrain()) + "\n");
        }
        text.add(describeMetaGroup(status.meta()) + "\n\n");
        text.add(renderSites(status.sites()) + "\n");
        text.add(renderServers(status.servers()) + "\n");
        text.add(summarizeStreams(status) + "\n");
        text.add(renderStreamProblems(status.streamProblems()));
        text.add(renderWarnings(status.warnings()));
        text.add(renderNextSteps(status.nextSteps()));
        return screen.wrapLines(text.toString());
    }

    /** Renders the headline, with the name of the state in its colour. */
    private String renderHeadline(ClusterStatus status) {
        ClusterState state = status.state();
        Screen.Colour colour = switch (state) {
            case HEALTHY -> Screen.Colour.GREEN;
            case UNCLEAR, DEGRADED, RESTORING -> Screen.Colour.YELLOW;
            case RESCUED, NO_META_QUORUM, SPLIT -> Screen.Colour.RED;
        };
        String highlighted = Matcher.quoteReplacement(screen.highlight(colour, state.title()));
        String headline = status.headline().replaceFirst(Pattern.quote(state.title()), highlighted);
        return screen.wrapParagraph("", "  ", Messages.sanitize(status.cluster()) + "  " + headline + ".");
    }

    private String renderSplitBrain(SplitBrain splitBrain) {
        TextTable table = screen.newTable().addRow("SIDE", "META LEADER", "SERVERS");
        boolean isAnySideLost = splitBrain.sides().stream().anyMatch(SplitBrain.Side::lost);
        String otherSideLabel = isAnySideLost ? "surviving" : "undecided";
        for (SplitBrain.Side side : splitBrain.sides()) {
            String servers = side.servers().stream()
                    .map(s -> Messages.sanitize(s.name().text()) + (s.standIn() ? " (stand-in)" : ""))
                    .collect(Collectors.joining(", "));
            table.addRow(side.lost() ? "declared lost" : otherSideLabel, nameOrDash(side.metaLeader()), servers);
        }
        return table.render("");
    }

    private static String describeMetaGroup(MetaStatus meta) {
        if (meta.size() == 0) {
            return "META GROUP  none: no server reports one";
        }
        String leader = meta.leader() == null
                ? "no leader"
                : "leader " + Messages.sanitize(meta.leader().text());
        String rescue = meta.rescue() ? " (rescue; a majority is " + meta.majority() + ")" : "";
        String faultTolerance = meta.hasQuorum()
                ? meta.faultTolerance() + " more may fail"
                : Math.max(1, meta.quorum() - meta.liveMembers()) + " too few";
        return Messages.format(
                "META GROUP  %s, %s of %s members answer, %s needed%s, %s",
                leader, meta.liveMembers(), meta.size(), meta.quorum(), rescue, faultTolerance);
    }

    private String renderSites(List<SiteStatus> sites) {
        TextTable table = screen.newTable().addRow("SITE", "ANSWER", "");
        for (SiteStatus site : sites) {
            table.addRow(
                    Messages.sanitize(site.name().text()),
                    site.reachable() + " of " + site.expected(),
                    String.join(", ", listSiteNotes(site)));
        }
        return table.render("");
    }

    private static List<String> listSiteNotes(SiteStatus site) {
        var notes = new ArrayList<String>();
        if (site.preferred()) {
            notes.add("preferred for the meta leader");
        }
        if (site.standbys() > 0) {
            notes.add(site.standbys() + (site.standbys() == 1 ? " reserve is up" : " reserves are up"));
        }
        if (site.isUnreachable()) {
            notes.add(site.isPartitioned() ? "alive but cut off from here" : "no server answers");
        }
        return notes;
    }

    private String renderServers(List<ServerStatus> servers) {
        TextTable table = screen.newTable().addRow("SERVER", "SITE", "VERSION", "JETSTREAM", "COPIES", "LEADS", "");
        for (ServerStatus server : servers) {
            String version = server.version() == null ? "-" : server.version().toString();
            String jetStream = server.jetstream() == null ? "-" : JsonResult.word(server.jetstream());
            String replicas = server.isReachable() ? Integer.toString(server.replicaCount()) : "-";
            String leaders = server.isReachable() ? Integer.toString(server.leaderCount()) : "-";
            table.addRow(
                    Messages.sanitize(server.name().text()),
                    nameOrDash(server.site()),
                    version,
                    jetStream,
                    replicas,
                    leaders,
                    String.join(", ", listServerNotes(server)));
        }
        return table.render("");
    }

    private static List<String> listServerNotes(ServerStatus server) {
        var notes = new ArrayList<String>();
        if (server.isPartiallyObserved()) {
            notes.add("runs, but has not told everything");
        } else if (!server.isReachable()) {
            notes.add(server.isPartitioned() ? "alive but cut off from here" : "does not answer");
        }
        if (server.metaLeader()) {
            notes.add("meta leader");
        }
        if (server.role() == null) {
            notes.add("not in the topology");
        } else if (server.role() != Role.SERVER) {
            notes.add(server.role().title());
        }
        if (Boolean.FALSE.equals(server.metaMember()) && server.isReachable()) {
            notes.add("not a member of the meta group");
        }
        if (server.isDrained()) {
            notes.add("evacuated");
        }
        if (server.hasTagDrift()) {
            notes.add("tags differ");
        }
        return notes;
    }

    private static String summarizeStreams(ClusterStatus status) {
        List<Problem> problems = status.streamProblems();
        long mentioned = Problem.countStreams(problems, problem -> true);
        long partiallyObserved =
                Problem.countStreams(problems, problem -> problem.kind().isInconclusive());
        long unhealthy = Problem.countStreams(
                problems,
                problem -> !problem.kind().isNonDegrading() && !problem.kind().isInconclusive());
        long withNotes = mentioned - unhealthy - partiallyObserved;

        var summary = new StringBuilder("STREAMS  " + status.streams() + " seen, ");
        summary.append(unhealthy == 0 ? "none" : Long.toString(unhealthy)).append(" with problems");
        if (partiallyObserved > 0) {
            summary.append(", " + partiallyObserved + " not fully");
        }
        if (withNotes > 0) {
            summary.append(", " + withNotes + " with notes");
        }
        if (unhealthy > status.streams()) {
            summary.append(" (including declared streams that were not seen)");
        }
        if (status.undeclaredStreams() > 0) {
            summary.append(", " + status.undeclaredStreams() + " not declared in the topology");
        }
        return summary.toString();
    }

    /** Omits partially observed streams, because the headline and the warnings name the servers that are the cause. */
    private String renderStreamProblems(List<Problem> problems) {
        List<Problem> certain = problems.stream()
                .filter(problem -> !problem.kind().isInconclusive())
                .toList();
        List<FindingGroup<Problem>> groups = FindingGroup.group(certain, Problem::text, Problem::kind);
        var text = new TextLines();
        for (FindingGroup<Problem> group :
                groups.stream().limit(MAX_PROBLEM_GROUPS).toList()) {
            Problem first = group.first();
            text.add(screen.wrapParagraph(
                    "  ", "      ", streamPath(first) + "  " + first.kind().title() + ": " + first.text()));
            text.add(group.renderOthers(screen, "      ", TextStatus::streamPath, MAX_STREAMS_PER_GROUP));
        }
        text.addOmittedCount("  ", groups.size() - MAX_PROBLEM_GROUPS);
        return text.toString();
    }

    private String renderWarnings(List<String> warnings) {
        if (warnings.isEmpty()) {
            return "";
        }
        var text = new TextLines().add("\nWARNINGS\n");
        warnings.stream()
                .limit(MAX_WARNINGS)
                .forEach(warning -> text.add(screen.wrapParagraph("  ", "      ", warning)));
        text.addOmittedCount("  ", warnings.size() - MAX_WARNINGS);
        return text.toString();
    }

    private String renderNextSteps(List<NextStep> steps) {
        if (steps.isEmpty()) {
            return "";
        }
        var text = new TextLines().add("\nNEXT\n");
        for (NextStep step : steps) {
            text.add(screen.wrapParagraph("  ", "  ", step.text()));
            if (step.command() != null) {
                text.add("      " + step.command() + "\n");
            }
        }
        return text.toString();
    }

    private static String streamPath(Problem problem) {
        return Messages.sanitize(problem.account()) + "/" + Messages.sanitize(problem.stream());
    }

    private static String nameOrDash(@Nullable Object name) {
        return name == null ? "-" : Messages.sanitize(name.toString());
    }
}
