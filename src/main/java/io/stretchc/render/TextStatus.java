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
import io.stretchc.language.diag.Messages;
import io.stretchc.platform.json.JsonResult;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;

/**
 * Renders a status for a person at a terminal: first the state, then sites, servers and streams with problems, then the
 * next steps.
 */
public record TextStatus(Screen screen) {
    private static final int MOST_TROUBLES = 20;
    private static final int MOST_WARNINGS = 12;
    private static final int MOST_NAMES = 8;

    /** The whole text. */
    public String render(ClusterStatus status) {
        var text = new TextLines();
        String headline = status.headline().replaceFirst(status.state().title(), painted(status.state()));
        text.add(screen.paragraph("", "  ", Messages.plain(status.cluster()) + "  " + headline + ".") + "\n");
        if (status.splitBrain() != null) {
            text.add(sides(status.splitBrain()) + "\n");
        }
        meta(status.meta(), text);
        text.add("\n" + sites(status.sites()) + "\n" + servers(status.servers()));
        troubles(status, text);
        if (!status.warnings().isEmpty()) {
            text.add("\nWARNINGS\n");
            status.warnings().stream().limit(MOST_WARNINGS).forEach(w -> text.add(screen.paragraph("  ", "      ", w)));
            text.more("  ", status.warnings().size() - MOST_WARNINGS);
        }
        text.add(status.next().isEmpty() ? "" : "\nNEXT\n");
        for (NextStep step : status.next()) {
            text.add(screen.paragraph("  ", "  ", step.text()));
            text.add(step.command() == null ? "" : "      " + step.command() + "\n");
        }
        return screen.lines(text.toString());
    }

    private String painted(ClusterState state) {
        int colour = switch (state) {
            case HEALTHY -> 32;
            case UNCLEAR, DEGRADED, RESTORING -> 33;
            case RESCUED, NO_META_QUORUM, SPLIT -> 31;
        };
        return Matcher.quoteReplacement(screen.painted(colour, state.title()));
    }

    private String sides(SplitBrain split) {
        var table = screen.table().add("SIDE", "META LEADER", "SERVERS");
        boolean known = split.sides().stream().anyMatch(SplitBrain.Side::lost);
        String other = known ? "surviving" : "undecided";
        for (SplitBrain.Side side : split.sides()) {
            List<String> names = side.servers().stream()
                    .map(s -> Messages.plain(s.name().text()) + (s.standIn() ? " (stand-in)" : ""))
                    .toList();
            table.add(
                    side.lost() ? "declared lost" : other,
                    side.metaLeader() == null
                            ? "-"
                            : Messages.plain(side.metaLeader().text()),
                    String.join(", ", names));
        }
        return table.text("");
    }

    private static void meta(MetaStatus meta, TextLines text) {
        if (meta.size() == 0) {
            text.line("META GROUP  none: no server reports one");
            return;
        }
        String leader = meta.leader() == null ? "no leader" : "leader " + Messages.plain(String.valueOf(meta.leader()));
        String rescue = meta.rescue() ? " (rescue; a majority is " + meta.natural() + ")" : "";
        String margin = meta.quorate()
                ? meta.margin() + " more may fail"
                : Math.max(1, meta.needed() - meta.live()) + " too few";
        text.line(
                "META GROUP  %s, %s of %s members answer, %s needed%s, %s",
                leader, meta.live(), meta.size(), meta.needed(), rescue, margin);
    }

    private String sites(List<SiteStatus> sites) {
        var table = screen.table().add("SITE", "ANSWER", "");
        for (SiteStatus site : sites) {
            var notes = new ArrayList<String>();
            if (site.preferred()) {
                notes.add("preferred for the meta leader");
            }
            if (site.reserves() > 0) {
                notes.add(site.reserves() + (site.reserves() == 1 ? " reserve is up" : " reserves are up"));
            }
            if (site.silent()) {
                notes.add(site.apart() ? "alive but cut off from here" : "no server answers");
            }
            table.add(
                    Messages.plain(site.name().text()),
                    site.answering() + " of " + site.expected(),
                    String.join(", ", notes));
        }
        return table.text("");
    }

    private String servers(List<ServerStatus> servers) {
        var table = screen.table().add("SERVER", "SITE", "VERSION", "JETSTREAM", "COPIES", "LEADS", "");
        for (ServerStatus s : servers) {
            table.add(
                    Messages.plain(s.name().text()),
                    s.site() == null ? "-" : Messages.plain(s.site().text()),
                    s.version() == null ? "-" : s.version().toString(),
                    s.jetstream() == null ? "-" : JsonResult.word(s.jetstream()),
                    s.answers() ? Integer.toString(s.copies()) : "-",
                    s.answers() ? Integer.toString(s.leads()) : "-",
                    String.join(", ", notes(s)));
        }
        return table.text("");
    }

    private static List<String> notes(ServerStatus s) {
        var notes = new ArrayList<String>();
        if (s.unheard()) {
            notes.add("runs, but has not told everything");
        } else if (!s.answers()) {
            notes.add(s.cutOff() ? "alive but cut off from here" : "does not answer");
        }
        if (s.metaLeader()) {
            notes.add("meta leader");
        }
        if (s.role() == null) {
            notes.add("not in the topology");
        } else if (s.role() != Role.SERVER) {
            notes.add(JsonResult.word(s.role()).replace('_', '-'));
        }
        if (Boolean.FALSE.equals(s.metaMember()) && s.answers()) {
            notes.add("not a member of the meta group");
        }
        if (s.evacuated()) {
            notes.add("evacuated");
        }
        if (s.tagsDiffer()) {
            notes.add("tags differ");
        }
        return notes;
    }

    private void troubles(ClusterStatus status, TextLines text) {
        long all = Problem.streams(status.troubles(), t -> true);
        long unclear = Problem.streams(status.troubles(), t -> t.reason().unclear());
        long streams = Problem.streams(
                status.troubles(), t -> !t.reason().harmless() && !t.reason().unclear());
        String notes = (unclear > 0 ? ", " + unclear + " not fully" : "")
                + (all > streams + unclear ? ", " + (all - streams - unclear) + " with notes" : "")
                + (streams > status.streams() ? " (including declared streams that were not seen)" : "")
                + (status.undeclaredStreams() > 0
                        ? ", " + status.undeclaredStreams() + " not declared in the topology"
                        : "");
        text.add("\n");
        text.line("STREAMS  %s seen, %s with problems%s", status.streams(), streams == 0 ? "none" : streams, notes);
        List<Problem> told = status.troubles().stream()
                .filter(t -> !t.reason().unclear()) // the headline and the warnings say which servers are the cause
                .toList();
        List<FindingGroup<Problem>> groups = FindingGroup.of(told, Problem::text, Problem::reason);
        for (FindingGroup<Problem> alike : groups.stream().limit(MOST_TROUBLES).toList()) {
            Problem t = alike.first();
            text.add(
                    screen.paragraph("  ", "      ", name(t) + "  " + t.reason().title() + ": " + t.text()));
            text.add(alike.same(screen, "      ", TextStatus::name, MOST_NAMES));
        }
        text.more("  ", groups.size() - MOST_TROUBLES);
    }

    private static String name(Problem t) {
        return Messages.plain(t.account()) + "/" + Messages.plain(t.stream());
    }
}
