package io.stretchc.render.status;

import io.stretchc.cluster.host.KeptStore;
import io.stretchc.cluster.host.StoreInventory;
import io.stretchc.cluster.status.NextStep;
import io.stretchc.cluster.status.Problem;
import io.stretchc.cluster.status.report.ClusterStatus;
import io.stretchc.cluster.status.report.Health;
import io.stretchc.cluster.status.report.MetaStatus;
import io.stretchc.cluster.status.report.Overview;
import io.stretchc.cluster.status.report.ServerStatus;
import io.stretchc.cluster.status.report.StreamStatus;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.ServerVersion;
import io.stretchc.platform.text.ByteCounts;
import io.stretchc.platform.text.Grouping;
import io.stretchc.platform.text.Messages;
import io.stretchc.render.FindingGroup;
import io.stretchc.render.Screen;
import io.stretchc.render.TextLines;
import java.util.Comparator;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Renders the status of a cluster for a terminal: a summary, the sites, the streams with problems, and what to do. */
public record TextStatus(Screen screen, Layout layout) {
    /** The width of paragraphs in a file or a pipe. */
    private static final int FILE_COLUMNS = 80;

    static final int MAX_STREAMS = 20;
    private static final int MAX_LIST_ITEMS = 10;
    private static final int MAX_STREAMS_PER_ITEM = 5;
    private static final String SUMMARY_INDENT = " ".repeat("Meta group:  ".length());

    /** How much is shown. */
    public enum Layout {
        /** The output has a bounded length, however many streams there are. */
        COMPACT,
        /** Also lists every server, and every stream with a problem. */
        WIDE
    }

    public String render(ClusterStatus status) {
        return joinSections(renderFindings(status), renderNextSteps(status.nextSteps()));
    }

    static String joinSections(String... sections) {
        return Stream.of(sections).filter(section -> !section.isEmpty()).collect(Collectors.joining("\n"));
    }

    /** Renders everything but the next steps. */
    String renderFindings(ClusterStatus status) {
        return renderFindings(status, status.overview().impact());
    }

    String renderFindings(ClusterStatus status, String impact) {
        Overview overview = status.overview();
        var tables = new TextStatusTables(screen);
        int streamLimit = layout == Layout.WIDE ? Integer.MAX_VALUE : MAX_STREAMS;
        List<StreamStatus> streams = overview.streams().stream()
                .filter(stream -> layout == Layout.WIDE || stream.condition() != StreamStatus.Condition.ONE_SITE)
                .toList();
        List<StreamStatus> listed = streams.stream().limit(streamLimit).toList();
        return joinSections(
                renderSummary(status, impact),
                status.splitBrain() == null ? "" : tables.renderSides(status.splitBrain()),
                tables.renderSites(overview.sites()),
                layout == Layout.WIDE ? tables.renderServers(status.servers()) : "",
                tables.renderStreams(listed) + renderOmitted(streams, listed.size()),
                renderList("Stream details:", describeFurtherProblems(overview.streams())),
                renderStores(status.stores()),
                renderList("Expected until failback:", overview.intended()),
                renderList("Warnings:", status.warnings()));
    }

    /** Lists the largest store backups and old stores, and the hosts of which they are unknown. */
    String renderStores(StoreInventory stores) {
        List<KeptStore> all = stores.keptStores();
        List<KeptStore> listed = all.stream()
                .sorted(Comparator.comparingLong(KeptStore::bytes).reversed())
                .limit(layout == Layout.WIDE ? all.size() : MAX_LIST_ITEMS)
                .toList();
        String total = ByteCounts.formatMegabytes(
                all.stream().mapToLong(KeptStore::bytes).sum());
        String omitted = listed.size() == all.size()
                ? ""
                : wrap(
                        "",
                        "  ",
                        "and " + (all.size() - listed.size()) + " more (" + total + " in total); `--wide` lists all");
        return new TextStatusTables(screen).renderKeptStores(listed, layout)
                + omitted
                + stores.describeGaps().map(gaps -> wrap("", "  ", gaps)).orElse("");
    }

    private String renderSummary(ClusterStatus status, String impact) {
        Overview overview = status.overview();
        String health =
                screen.highlight(colourOf(overview.health()), overview.health().title());
        return renderField("Cluster:", Messages.sanitize(status.cluster()) + describeVersions(status.servers()))
                + renderField("Health:", health + ": " + overview.cause())
                + renderField("Impact:", impact)
                + renderField("Meta group:", describeMetaGroup(status));
    }

    String renderField(String label, String value) {
        return wrap(label + SUMMARY_INDENT.substring(label.length()), SUMMARY_INDENT, value);
    }

    static Screen.Colour colourOf(Health health) {
        return switch (health) {
            case HEALTHY -> Screen.Colour.GREEN;
            case MAINTENANCE, FAILED_OVER -> Screen.Colour.CYAN;
            case UNKNOWN, RECOVERING, DEGRADED -> Screen.Colour.YELLOW;
            case CRITICAL -> Screen.Colour.RED;
        };
    }

    /** Counts the servers of each version if there are several, as during an upgrade. */
    private static String describeVersions(List<ServerStatus> servers) {
        var counts = new TreeMap<ServerVersion, Integer>();
        servers.stream()
                .flatMap(server -> Stream.ofNullable(server.version()))
                .forEach(v -> counts.merge(v, 1, Integer::sum));
        if (counts.size() < 2) {
            return counts.isEmpty() ? "" : " (nats-server " + counts.firstKey() + ")";
        }
        return counts.entrySet().stream()
                .map(entry -> entry.getKey() + " on " + Messages.formatCount(entry.getValue(), "server"))
                .collect(Collectors.joining(", ", " (nats-server ", ")"));
    }

    private static String describeMetaGroup(ClusterStatus status) {
        MetaStatus meta = status.meta();
        if (meta.size() == 0) {
            return "none";
        }
        long standbys = status.servers().stream()
                .filter(s -> s.isReachable() && s.role() != null && s.role().votesOnly())
                .filter(s -> Boolean.TRUE.equals(s.metaMember()))
                .count();
        String standbyNote = standbys == 0 ? "" : ", " + standbys + " of them standby";
        String quorum = meta.rescue()
                ? "quorum lowered from " + meta.majority() + " to " + meta.quorum()
                : "quorum is " + meta.quorum();
        return describeMetaLeader(status) + ", " + meta.liveMembers() + "/" + meta.size() + " peers up" + standbyNote
                + " (" + quorum + ")";
    }

    private static String describeMetaLeader(ClusterStatus status) {
        ServerName leader = status.meta().leader();
        if (leader == null) {
            long claims =
                    status.servers().stream().filter(ServerStatus::metaLeader).count();
            return claims > 1 ? claims + " leaders" : "no leader";
        }
        String name = Messages.sanitize(leader.text());
        return status.meta().hasQuorum() ? "leader " + name : "no quorum (" + name + " still claims to be the leader)";
    }

    /** Counts the streams that the table leaves out, by their condition. */
    private String renderOmitted(List<StreamStatus> streams, int listed) {
        if (listed == streams.size()) {
            return "";
        }
        String counts = Grouping.byKey(streams.subList(listed, streams.size()), StreamStatus::condition).stream()
                .map(group -> group.size() + " " + group.get(0).condition().title())
                .collect(Collectors.joining(", "));
        return wrap("", "  ", "and " + (streams.size() - listed) + " more (" + counts + "); `--wide` lists all");
    }

    private static List<String> describeFurtherProblems(List<StreamStatus> streams) {
        List<Problem> problems = streams.stream()
                .flatMap(stream -> stream.furtherProblems().stream())
                .toList();
        return FindingGroup.group(problems, Problem::kind).stream()
                .map(TextStatus::describeGroup)
                .toList();
    }

    static String describeGroup(FindingGroup<?> group) {
        String first = group.first().describe();
        return group.hasOthers() ? first + " Also affected: " + group.listOthers(MAX_STREAMS_PER_ITEM) + "." : first;
    }

    String renderList(String heading, List<String> items) {
        if (items.isEmpty()) {
            return "";
        }
        int limit = layout == Layout.WIDE ? items.size() : MAX_LIST_ITEMS;
        var text = new TextLines().add(heading + "\n");
        items.stream().limit(limit).forEach(item -> text.add(wrap("  - ", "    ", item)));
        if (items.size() > limit) {
            text.addLine("  and %s more; `--wide` lists all", items.size() - limit);
        }
        return text.toString();
    }

    /** Alternatives share their question. A command is never wrapped, so that it can be copied. */
    String renderNextSteps(List<NextStep> steps) {
        var text = new TextLines();
        String heading = "Next: ";
        boolean isQuestionShown = false;
        for (NextStep step : steps) {
            NextStep.Choice choice = step.choice();
            if (choice == null) {
                text.add(wrap(heading, "  ", step.text()));
            } else {
                text.add(isQuestionShown ? "" : wrap(heading, "  ", choice.question()));
                text.add(wrap("  - ", "    ", choice.label() + ": " + choice.instruction()));
                isQuestionShown = true;
            }
            if (step.command() != null) {
                text.add("      " + step.command() + "\n");
            }
            heading = "Also: ";
        }
        return text.toString();
    }

    /** Wraps a text, each of whose lines is a paragraph. */
    private String wrap(String firstPrefix, String otherPrefix, String text) {
        Screen target = screen.isTerminal() ? screen : new Screen(FILE_COLUMNS, screen.colour());
        var wrapped = new StringBuilder();
        for (String paragraph :
                text.lines().map(String::strip).filter(line -> !line.isEmpty()).toList()) {
            wrapped.append(target.wrapParagraph(wrapped.isEmpty() ? firstPrefix : otherPrefix, otherPrefix, paragraph));
        }
        return wrapped.toString();
    }
}
