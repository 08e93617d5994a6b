package io.stretchc.render.diff;

import io.stretchc.change.diff.ChangeReview;
import io.stretchc.change.diff.ConsumerChange;
import io.stretchc.change.diff.IncompleteComparison;
import io.stretchc.change.diff.LifecycleChange;
import io.stretchc.change.diff.PermissionChange;
import io.stretchc.change.diff.ServerChange;
import io.stretchc.change.diff.ServerChange.ClassifiedChange;
import io.stretchc.change.diff.ServerChange.Effect;
import io.stretchc.change.diff.StreamChange;
import io.stretchc.change.diff.TopologyDiff;
import io.stretchc.compiler.compile.SettingChange;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.SiteName;
import io.stretchc.platform.text.Grouping;
import io.stretchc.platform.text.Messages;
import io.stretchc.render.ByteSizes;
import io.stretchc.render.SentenceValues;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The texts that the renderers of a {@link TopologyDiff} share. Values that users chose are in backticks. */
final class DiffDescriptions {
    /** Says in which direction the differences from a live cluster are described. */
    static final String DRIFT_LEGEND =
            "This is what applying the topology would change. Old values are those of the live cluster.";

    private static final int MAX_LISTED = 6;
    private static final int MAX_LISTED_CONSUMERS = 20;
    private static final int MAX_LISTED_UNDECLARED = 20;
    private static final int MAX_COMMAND_LENGTH = 1000;
    private static final String NOT_SET = "not set";

    /** The effects that need an action, the most disruptive first. */
    private static final List<Effect> EFFECT_ORDER =
            List.of(Effect.IMPOSSIBLE, Effect.RESTART, Effect.RENAMED, Effect.NEW, Effect.GONE, Effect.RELOAD);

    private DiffDescriptions() {}

    /** Servers that need the same action for the same reasons. */
    record ServerRow(Effect effect, List<ServerName> servers, List<String> reasons) {}

    /** Streams that change in the same way, each as {@code ACCOUNT/STREAM}. */
    record StreamRow(List<String> streams, List<String> changes) {
        /** Names the streams. Of many streams, only the first three are named. */
        String title(UnaryOperator<String> escape) {
            return Messages.joinAbbreviated(streams.stream().map(escape).toList(), MAX_LISTED, 3);
        }
    }

    static String describeNoChange(TopologyDiff diff, DiffBaseline baseline) {
        return switch (baseline) {
            case LIVE_CLUSTER ->
                diff.warnings().stream().anyMatch(IncompleteComparison.PartlyCompared.class::isInstance)
                        ? "No differences were found. Users, permissions and other settings that servers do not report were not compared."
                        : "The cluster matches the topology.";
            case OTHER_TOPOLOGY -> "No changes to servers, accounts or streams.";
        };
    }

    /** Returns one sentence for each kind of object that changes, and always one for the servers. */
    static String summarize(TopologyDiff diff) {
        var sentences = new ArrayList<String>();
        List<Effect> effects = diff.servers().stream().map(ServerChange::effect).toList();
        sentences.add("Servers: " + listCounts(effects, DiffDescriptions::labelOf) + ".");
        List<StreamChange.Kind> kinds =
                diff.streams().stream().map(StreamChange::kind).toList();
        if (!kinds.isEmpty()) {
            sentences.add("Streams: " + listCounts(kinds, DiffDescriptions::labelOf) + ".");
        }
        int permissions = diff.accounts().stream()
                .mapToInt(accounts -> accounts.permissions().size())
                .sum();
        if (permissions > 0) {
            sentences.add("Permissions: " + Messages.formatCount(permissions, "change") + ".");
        }
        if (!diff.lifecycle().isEmpty()) {
            sentences.add("Lifecycle: " + Messages.formatCount(diff.lifecycle().size(), "change") + ".");
        }
        return String.join(" ", sentences);
    }

    private static String labelOf(Effect effect) {
        return switch (effect) {
            case NONE -> "unchanged";
            case IMPOSSIBLE -> "that cannot be changed";
            case RELOAD, RESTART, RENAMED, NEW, GONE -> "to " + effect.title();
        };
    }

    private static String labelOf(StreamChange.Kind kind) {
        return switch (kind) {
            case NEW -> "to add";
            case CHANGED -> "to change";
            case REPLACED -> "to replace";
            case GONE -> "no longer managed";
            case DELETED -> "to delete";
        };
    }

    /** Lists how often each constant occurs, in the order of their declaration. */
    private static <E extends Enum<E>> String listCounts(List<E> values, Function<E, String> label) {
        var counts = new TreeMap<E, Integer>();
        values.forEach(value -> counts.merge(value, 1, Integer::sum));
        return counts.entrySet().stream()
                .map(entry -> entry.getValue() + " " + label.apply(entry.getKey()))
                .collect(Collectors.joining(", "));
    }

    /** Says which acknowledgements no longer count, or returns empty if all do. */
    static Optional<String> describeUnmatchedIds(ChangeReview review) {
        List<String> ids = review.unmatchedIds();
        return ids.isEmpty() ? Optional.empty() : Optional.of(Messages.format("""
                No finding matches %s. An acknowledgement expires when its finding or the base topology
                changes.""", ids));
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
            return List.of(
                    "probably renamed from " + Messages.quote(server.former().name()) + " ("
                            + server.former().reason() + ")");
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
            server.settings().stream()
                    .filter(setting -> setting.verdict().isReloadable())
                    .map(DiffDescriptions::describeSetting)
                    .forEach(reasons::add);
        }
        boolean deploysConfiguration = server.effect() == Effect.RELOAD || server.effect() == Effect.RESTART;
        if (deploysConfiguration
                && accountSettings.stream()
                        .anyMatch(setting -> setting.verdict().isReloadable())) {
            reasons.add("the accounts or permissions listed above change");
        }
        return truncate(reasons, MAX_LISTED, "setting");
    }

    /** Describes the change of a setting, and the evidence for whether it can be reloaded. */
    private static String describeSetting(ClassifiedChange setting) {
        return setting.change().describe() + " (" + setting.verdict().basis() + ")";
    }

    /** Returns a sentence about the standby servers, or empty if their configurations do not change. */
    static Optional<String> describeStandbys(TopologyDiff diff) {
        return diff.changedStandbys() == 0
                ? Optional.empty()
                : Optional.of(Messages.format("""
                The configuration of %s standby [server|servers] also changes. Standby servers run only after a
                failure, so they need no restart.""", diff.changedStandbys()));
    }

    /** Describes the changed settings of accounts, without those that {@link #permissionCells} shows with values. */
    static List<String> describeAccountSettings(TopologyDiff.Accounts accounts) {
        return accounts.settingsBesidesPermissions().stream()
                .map(SettingChange::describe)
                .toList();
    }

    private static String describeUnset(PermissionChange change) {
        return change.isAllowList() ? NOT_SET + " (no allow list)" : NOT_SET;
    }

    /** Returns a row for each changed permission: whom it applies to, the rule, and its old and new value. */
    static List<List<String>> permissionCells(TopologyDiff diff) {
        var rows = new ArrayList<List<String>>();
        for (TopologyDiff.Accounts accounts : diff.accounts()) {
            String cluster = accounts.cluster().equals(diff.cluster())
                    ? ""
                    : " in cluster " + Messages.quote(accounts.cluster());
            for (PermissionChange change : accounts.permissions()) {
                String user = change.user() == null ? "account " : "user " + Messages.quote(change.user()) + " of ";
                rows.add(List.of(
                        user + Messages.quote(change.account()) + cluster,
                        Messages.quote(change.rule()),
                        change.before().isEmpty() ? describeUnset(change) : change.describeBefore(Messages::quoteAll),
                        change.after().isEmpty() ? describeUnset(change) : change.describeAfter(Messages::quoteAll)));
            }
        }
        return rows;
    }

    /** Returns the old and the new value of each changed key of {@code lifecycle}, as the lines of a diff. */
    static List<String> lifecycleLines(TopologyDiff diff) {
        var lines = new ArrayList<String>();
        for (LifecycleChange change : diff.lifecycle()) {
            lines.add("- " + change.key() + ": " + formatCommand(change.before()));
            lines.add("+ " + change.key() + ": " + formatCommand(change.after()));
        }
        return lines;
    }

    private static String formatCommand(List<String> command) {
        String line = command.stream()
                .map(word -> word.matches("[^\\s\"\\\\]+") ? word : Messages.quoteAsJson(word))
                .collect(Collectors.joining(" "));
        return command.isEmpty() ? "(" + NOT_SET + ")" : Messages.truncate(line, MAX_COMMAND_LENGTH);
    }

    /** Returns the streams that change, grouped by their change. */
    static List<StreamRow> streamRows(TopologyDiff diff) {
        Function<StreamChange, Object> key = s -> Arrays.asList(
                s.kind(),
                s.replicas(),
                s.leaving(),
                s.move(),
                s.settings(),
                s.consumers(),
                s.observed(),
                s.definition());
        return Grouping.byKey(diff.streams(), key).stream()
                .map(streams -> new StreamRow(
                        streams.stream().map(DiffDescriptions::nameOf).toList(), describeStreams(streams)))
                .toList();
    }

    private static String nameOf(StreamChange stream) {
        StreamChange.InSite inSite = stream.inSite();
        if (inSite == null) {
            return stream.path();
        }
        return stream.path() + (inSite.isMirror() ? " (mirror in " : " (in ") + inSite.site() + ")";
    }

    private static List<String> describeStreams(List<StreamChange> streams) {
        StreamChange first = streams.get(0);
        List<String> ofStream = switch (first.kind()) {
            case NEW -> describeNewStream(first);
            case GONE -> List.of(describeRemoval(first));
            case DELETED -> List.of("deleted with its messages and consumers");
            case CHANGED -> describeChangedStreams(streams);
            case REPLACED ->
                Stream.concat(
                                Stream.of("-/+ replaced by a copy with its messages and consumers"),
                                describeChangedStreams(streams).stream())
                        .toList();
        };
        List<String> ofConsumers =
                first.consumers().stream().map(ConsumerChange::describe).toList();
        return Stream.concat(ofStream.stream(), truncate(ofConsumers, MAX_LISTED_CONSUMERS, "consumer").stream())
                .toList();
    }

    /** {@code state: absent} would delete the origin of a mirror too. */
    private static String describeRemoval(StreamChange stream) {
        return stream.inSite() != null && stream.inSite().isMirror()
                ? "no longer managed, but not deleted"
                : "removed from the topology, but not deleted; to delete it, declare `state: absent`";
    }

    /** Names the running streams that the topology does not mention; empty if there are none. */
    static Optional<String> describeUndeclared(TopologyDiff diff) {
        List<String> streams = diff.undeclaredStreams();
        if (streams.isEmpty()) {
            return Optional.empty();
        }
        String names = Messages.joinAbbreviated(
                streams.stream().map(Messages::quote).toList(), MAX_LISTED_UNDECLARED, MAX_LISTED_UNDECLARED);
        String hint = streams.size() > MAX_LISTED_UNDECLARED ? " `--format json` lists all of them." : "";
        return Optional.of(
                Messages.formatCount(streams.size(), "undeclared stream") + " (not drift): " + names + "." + hint);
    }

    private static List<String> describeNewStream(StreamChange stream) {
        StreamChange.Definition definition = Objects.requireNonNull(stream.definition());
        var parts = new ArrayList<String>();
        parts.add("new stream with " + Messages.formatCount(stream.replicas().after(), "replica"));
        if (!definition.subjects().isEmpty()) {
            parts.add("subjects: " + Messages.quoteAll(definition.subjects()));
        }
        if (!definition.origins().isEmpty()) {
            parts.add("copies messages from: " + Messages.quoteAll(definition.origins()));
        }
        String servers = definition.placementTags().isEmpty()
                ? "any server"
                : "servers tagged " + Messages.quoteAll(definition.placementTags());
        parts.add("placement: " + servers + " in " + listSites(definition.sites()));
        return parts;
    }

    private static List<String> describeChangedStreams(List<StreamChange> streams) {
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
        return parts;
    }

    /** Describes where the streams move, and how much is replicated for all of them; empty if nothing moves. */
    private static String describeMovement(List<StreamChange> streams) {
        StreamChange first = streams.get(0);
        var parts = new ArrayList<String>();
        if (first.move() != null) {
            parts.add("moves from " + listSites(first.move().from()) + " to "
                    + listSites(first.move().to()));
        } else if (!first.leaving().isEmpty()) {
            parts.add("moves off " + listServers(first.leaving()));
        }
        int newReplicas = streams.stream().mapToInt(StreamChange::copies).sum();
        if (newReplicas > 0) {
            String count = Messages.formatCount(newReplicas, "replica") + " to copy";
            long bytes = streams.stream().mapToLong(StreamChange::bytes).sum();
            parts.add(first.observed() ? count + " (" + ByteSizes.format(bytes) + ")" : "up to " + count);
        }
        return String.join(", ", parts);
    }

    /** Returns the advice for streams that must leave a server, or empty if none must. */
    static Optional<String> adviseOnMoves(TopologyDiff diff) {
        if (diff.streams().stream().allMatch(stream -> stream.leaving().isEmpty())) {
            return Optional.empty();
        }
        return Optional.of(
                "nats-server does not move streams by itself. The plan moves them after it has changed the servers.");
    }

    /** Returns at most {@code limit} texts. If there are more, the last one says how many are omitted. */
    static List<String> truncate(List<String> texts, int limit, String noun) {
        if (texts.size() <= limit) {
            return texts;
        }
        var shown = new ArrayList<>(texts.subList(0, limit - 1));
        shown.add("and " + Messages.formatCount(texts.size() - shown.size(), "more " + noun));
        return shown;
    }

    /** Returns one table row for each detail. Only the first row has the leading cells, which the details share. */
    static List<List<String>> spread(List<String> leadingCells, List<String> details) {
        var rows = new ArrayList<List<String>>();
        for (String detail : details.isEmpty() ? List.of("") : details) {
            var row = new ArrayList<String>();
            leadingCells.forEach(cell -> row.add(rows.isEmpty() ? cell : ""));
            row.add(detail);
            rows.add(row);
        }
        return rows;
    }

    static String listServers(List<ServerName> servers) {
        return Messages.joinAbbreviated(
                servers.stream().map(server -> Messages.sanitize(server.text())).toList(), MAX_LISTED, MAX_LISTED - 1);
    }

    private static String listSites(List<SiteName> sites) {
        return (sites.size() == 1 ? "site " : "sites ") + Messages.quoteAll(sites);
    }
}
