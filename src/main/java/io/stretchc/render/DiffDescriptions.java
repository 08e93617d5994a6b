package io.stretchc.render;

import io.stretchc.change.diff.ServerChange;
import io.stretchc.change.diff.ServerChange.ClassifiedChange;
import io.stretchc.change.diff.ServerChange.Effect;
import io.stretchc.change.diff.StreamChange;
import io.stretchc.change.diff.TopologyDiff;
import io.stretchc.compiler.compile.SettingChange;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.SiteName;
import io.stretchc.platform.text.Messages;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** The texts that the renderers of a {@link TopologyDiff} share. Values that users chose are in backticks. */
final class DiffDescriptions {
    private static final int MAX_LISTED = 6;

    /** The effects that need an action, the most disruptive first. */
    private static final List<Effect> EFFECT_ORDER =
            List.of(Effect.IMPOSSIBLE, Effect.RESTART, Effect.RENAMED, Effect.NEW, Effect.GONE, Effect.RELOAD);

    private DiffDescriptions() {}

    /** Servers that need the same action for the same reasons. */
    record ServerRow(Effect effect, List<ServerName> servers, List<String> reasons) {}

    /** Streams of one account that change in the same way. */
    record StreamRow(String account, List<String> streams, String change) {
        /** Names the streams and their account. Of many streams, only the first three are named. */
        String title(UnaryOperator<String> escape) {
            return Messages.joinAbbreviated(streams.stream().map(escape).toList(), MAX_LISTED, 3) + " of "
                    + escape.apply(account);
        }
    }

    static String describeNoChange(DiffBaseline baseline) {
        return switch (baseline) {
            case LIVE_CLUSTER -> "The cluster matches the topology.";
            case OTHER_TOPOLOGY -> "Nothing changes for servers, streams and accounts.";
        };
    }

    /** Returns a sentence with the number of servers for each effect. */
    static String summarizeServers(TopologyDiff diff) {
        List<Effect> effects = diff.servers().stream().map(ServerChange::effect).toList();
        return "Servers: " + listCounts(effects, DiffDescriptions::labelOf) + ".";
    }

    private static String labelOf(Effect effect) {
        return switch (effect) {
            case NONE -> "unchanged";
            case RELOAD -> "to reload";
            case RESTART -> "to restart";
            case IMPOSSIBLE -> "that cannot take the change";
            case RENAMED, NEW, GONE -> effect.title();
        };
    }

    private static String labelOf(StreamChange.Kind kind) {
        return switch (kind) {
            case NEW -> "new";
            case CHANGED -> "changed";
            case GONE -> "no longer declared";
        };
    }

    /**
     * Returns a sentence with the number of streams for each kind of change, after a space; empty if no stream changes.
     */
    static String summarizeStreams(TopologyDiff diff) {
        List<StreamChange.Kind> kinds =
                diff.streams().stream().map(StreamChange::kind).toList();
        return kinds.isEmpty() ? "" : " Streams: " + listCounts(kinds, DiffDescriptions::labelOf) + ".";
    }

    /** Lists how often each constant occurs, in the order of their declaration. */
    private static <E extends Enum<E>> String listCounts(List<E> values, Function<E, String> label) {
        var counts = new TreeMap<E, Integer>();
        values.forEach(value -> counts.merge(value, 1, Integer::sum));
        return counts.entrySet().stream()
                .map(entry -> entry.getValue() + " " + label.apply(entry.getKey()))
                .collect(Collectors.joining(", "));
    }

    /** Returns the servers that need an action, grouped by effect and reasons, the most disruptive effect first. */
    static List<ServerRow> serverRows(TopologyDiff diff) {
        List<ServerRow> singleRows = diff.servers().stream()
                .filter(server -> EFFECT_ORDER.contains(server.effect()))
                .sorted(Comparator.comparingInt(server -> EFFECT_ORDER.indexOf(server.effect())))
                .map(server -> new ServerRow(server.effect(), List.of(server.name()), listReasons(server, diff)))
                .toList();
        return Grouping.byKey(singleRows, row -> List.of(row.effect(), generalizeReasons(row))).stream()
                .map(DiffDescriptions::mergeRows)
                .toList();
    }

    private static ServerRow mergeRows(List<ServerRow> rows) {
        ServerRow first = rows.get(0);
        boolean haveIdenticalReasons =
                rows.stream().allMatch(row -> row.reasons().equals(first.reasons()));
        List<ServerName> servers =
                rows.stream().flatMap(row -> row.servers().stream()).toList();
        return new ServerRow(
                first.effect(), servers, haveIdenticalReasons ? first.reasons() : generalizeReasons(first));
    }

    /**
     * Returns the reasons of a single server with {@code {server}} in place of its name in values, as in a topology.
     */
    private static List<String> generalizeReasons(ServerRow row) {
        Pattern serverName = Pattern.compile(
                "(?<![\\w-])" + Pattern.quote(row.servers().get(0).text()) + "(?![\\w-])");
        UnaryOperator<String> generalizeValue =
                value -> serverName.matcher(value).replaceAll("{server}");
        return row.reasons().stream()
                .map(reason -> SentenceValues.replaceNames(reason, generalizeValue))
                .toList();
    }

    private static List<String> listReasons(ServerChange server, TopologyDiff diff) {
        if (server.former() != null) {
            return List.of("was probably " + Messages.quote(server.former().name()) + ": "
                    + server.former().reason());
        }
        var reasons = new ArrayList<String>();
        server.decidingSettings().forEach(setting -> reasons.add(describeSetting(setting)));
        List<ClassifiedChange> accountSettings = diff.accounts().stream()
                .filter(accounts -> accounts.cluster().equals(server.cluster()))
                .flatMap(accounts -> accounts.settings().stream())
                .toList();
        if (server.effect() == Effect.RESTART) {
            accountSettings.stream()
                    .filter(setting -> !setting.verdict().isReloadable())
                    .map(DiffDescriptions::describeSetting)
                    .distinct()
                    .forEach(reasons::add);
        } else if (server.effect() == Effect.RELOAD && !accountSettings.isEmpty()) {
            reasons.add("the accounts");
        }
        return truncate(reasons, MAX_LISTED, "setting");
    }

    /** Describes the change of a setting, and the evidence for whether it can be reloaded. */
    private static String describeSetting(ClassifiedChange setting) {
        return setting.change().describe() + " (" + setting.verdict().basis() + ")";
    }

    /** Returns the streams that change, grouped by account and change. */
    static List<StreamRow> streamRows(TopologyDiff diff) {
        Function<StreamChange, Object> key =
                s -> List.of(s.account(), s.kind(), s.replicas(), s.leaving(), s.settings(), s.observed());
        return Grouping.byKey(diff.streams(), key).stream()
                .map(streams -> new StreamRow(
                        streams.get(0).account(),
                        streams.stream().map(StreamChange::name).toList(),
                        describeStreams(streams)))
                .toList();
    }

    private static String describeStreams(List<StreamChange> streams) {
        StreamChange first = streams.get(0);
        return switch (first.kind()) {
            case NEW -> "new, with " + Messages.formatCount(first.replicas().after(), "replica");
            case GONE -> "no longer declared; it stays until a person deletes it";
            case CHANGED -> describeChangedStreams(streams);
        };
    }

    private static String describeChangedStreams(List<StreamChange> streams) {
        StreamChange first = streams.get(0);
        var parts = new ArrayList<String>();
        if (first.replicas().before() != first.replicas().after()) {
            parts.add("replicas " + first.replicas().before() + " → "
                    + first.replicas().after());
        }
        String movement = describeMovement(streams);
        if (!movement.isEmpty()) {
            parts.add(movement);
        }
        parts.addAll(
                truncate(first.settings().stream().map(SettingChange::describe).toList(), MAX_LISTED, "setting"));
        return String.join("; ", parts);
    }

    /** Describes where the streams move, and how much is replicated for all of them; empty if nothing moves. */
    private static String describeMovement(List<StreamChange> streams) {
        StreamChange first = streams.get(0);
        var parts = new ArrayList<String>();
        if (first.move() != null) {
            parts.add("moves from " + listSites(first.move().from()) + " to "
                    + listSites(first.move().to()));
        } else if (!first.leaving().isEmpty()) {
            parts.add("leaves " + listServers(first.leaving()));
        }
        int newReplicas = streams.stream().mapToInt(StreamChange::copies).sum();
        if (newReplicas > 0) {
            String count = Messages.formatCount(newReplicas, "copy");
            long bytes = streams.stream().mapToLong(StreamChange::bytes).sum();
            parts.add(first.observed() ? count + ", " + ByteSizes.format(bytes) : "up to " + count);
        }
        return String.join(", ", parts);
    }

    /** Returns the advice for streams that must leave a server, or empty if none must. */
    static Optional<String> adviseOnMoves(TopologyDiff diff) {
        if (diff.streams().stream().allMatch(stream -> stream.leaving().isEmpty())) {
            return Optional.empty();
        }
        return Optional.of("No stream moves by itself: `stretchc plan` moves them, after the servers have changed.");
    }

    /** Returns at most {@code limit} texts. If there are more, the last one says how many are omitted. */
    static List<String> truncate(List<String> texts, int limit, String noun) {
        if (texts.size() <= limit) {
            return texts;
        }
        var shown = new ArrayList<>(texts.subList(0, limit - 1));
        shown.add("and " + Messages.formatCount(texts.size() - shown.size(), noun) + " more");
        return shown;
    }

    static String listServers(List<ServerName> servers) {
        return Messages.joinAbbreviated(
                servers.stream().map(server -> Messages.sanitize(server.text())).toList(), MAX_LISTED, MAX_LISTED - 1);
    }

    private static String listSites(List<SiteName> sites) {
        return sites.stream().map(site -> Messages.sanitize(site.text())).collect(Collectors.joining(" and "));
    }
}
