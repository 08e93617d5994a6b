package io.stretchc.render;

import io.stretchc.change.diff.ServerChange;
import io.stretchc.change.diff.ServerChange.Effect;
import io.stretchc.change.diff.ServerChange.Judged;
import io.stretchc.change.diff.StreamChange;
import io.stretchc.change.diff.TopologyDiff;
import io.stretchc.change.survival.Group;
import io.stretchc.change.survival.SurvivalTable;
import io.stretchc.compiler.compile.SettingChange;
import io.stretchc.language.diag.Messages;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.SiteName;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The words that all renderers of a diff use; values of users stand in backticks. */
final class DiffWords {
    private static final int MOST = 6;
    private static final Pattern VALUE = Pattern.compile("`[^`]*`");
    private static final Pattern STEPS = Pattern.compile("^\\d+ steps?(, )?");

    private DiffWords() {}

    /** What to say if nothing differs. */
    static String same(boolean live) {
        return live ? "The cluster matches the topology." : "Nothing changes for servers, streams and accounts.";
    }

    /** Servers for which the same is to be done for the same reason. */
    record Servers(Effect effect, List<ServerName> names, List<String> reasons) {}

    /** The servers for which something is to be done, those alike together, the greatest effect first. */
    static List<Servers> servers(TopologyDiff diff) {
        Map<Servers, List<Servers>> alike = new LinkedHashMap<>();
        for (Effect effect :
                List.of(Effect.IMPOSSIBLE, Effect.RESTART, Effect.RENAMED, Effect.NEW, Effect.GONE, Effect.RELOAD)) {
            for (ServerChange s : diff.servers()) {
                if (s.effect() == effect) {
                    List<String> reasons = reasons(s, diff);
                    List<String> same =
                            reasons.stream().map(r -> common(r, s.name())).toList();
                    var common = new Servers(effect, List.of(), same);
                    alike.computeIfAbsent(common, k -> new ArrayList<>())
                            .add(new Servers(effect, List.of(s.name()), reasons));
                }
            }
        }
        var all = new ArrayList<Servers>();
        alike.forEach((common, some) -> {
            List<String> first = some.get(0).reasons();
            boolean same = some.stream().allMatch(s -> s.reasons().equals(first));
            List<ServerName> names =
                    some.stream().flatMap(s -> s.names().stream()).toList();
            all.add(new Servers(common.effect(), names, same ? first : common.reasons()));
        });
        return all;
    }

    /** The reason with {@code {server}} in place of the name in values, as a topology writes it. */
    private static String common(String reason, ServerName server) {
        Pattern name = Pattern.compile("(?<![\\w-])" + Pattern.quote(server.text()) + "(?![\\w-])");
        return VALUE.matcher(reason)
                .replaceAll(
                        m -> Matcher.quoteReplacement(name.matcher(m.group()).replaceAll("{server}")));
    }

    /** At most so many texts, and the number of those left out. */
    static List<String> first(int most, List<String> texts, String one) {
        int more = texts.size() - most + 1;
        return more < 2
                ? texts
                : Stream.concat(texts.stream().limit(most - 1), Stream.of("and " + Messages.count(more, one) + " more"))
                        .toList();
    }

    private static List<String> reasons(ServerChange server, TopologyDiff diff) {
        if (server.former() != null) {
            return List.of("was probably " + Messages.of(server.former().name()) + ": "
                    + server.former().reason());
        }
        var reasons = new ArrayList<String>();
        server.deciding().forEach(j -> reasons.add(judged(j)));
        boolean restart = server.effect() == Effect.RESTART;
        if (restart || server.effect() == Effect.RELOAD) {
            diff.accounts().stream()
                    .filter(a -> a.cluster().equals(server.cluster()))
                    .flatMap(a -> a.settings().stream())
                    .filter(j -> !restart || !j.verdict().reloads())
                    .map(j -> restart ? judged(j) : "the accounts")
                    .distinct()
                    .forEach(reasons::add);
        }
        return first(MOST, reasons, "setting");
    }

    /** A setting, what became of it, and what the verdict rests on. */
    private static String judged(Judged j) {
        return j.change().told() + " (" + j.verdict().basis() + ")";
    }

    static String names(List<ServerName> names) {
        return Messages.some(names.stream().map(n -> Messages.plain(n.text())).toList(), MOST, MOST - 1);
    }

    /** The numbers of servers by what is to be done, as a sentence. */
    static String summary(TopologyDiff diff) {
        return "Servers: "
                + counted(Effect.values(), diff.servers(), ServerChange::effect, effect -> switch (effect) {
                    case NONE -> "unchanged";
                    case RELOAD -> "to reload";
                    case RESTART -> "to restart";
                    case IMPOSSIBLE -> "that cannot take the change";
                    case RENAMED, NEW, GONE -> effect.title();
                })
                + ".";
    }

    /** How many things there are of each kind; nothing about kinds without any. */
    static <K, T> String counted(K[] kinds, List<T> things, Function<T, K> kind, Function<K, String> word) {
        return Stream.of(kinds)
                .filter(k -> things.stream().anyMatch(t -> kind.apply(t) == k))
                .map(k -> things.stream().filter(t -> kind.apply(t) == k).count() + " " + word.apply(k))
                .collect(Collectors.joining(", "));
    }

    /** The numbers of streams by what changes, as a sentence; empty if none does. */
    static String streamSummary(TopologyDiff diff) {
        String counts = counted(StreamChange.Kind.values(), diff.streams(), StreamChange::kind, kind -> switch (kind) {
            case NEW -> "new";
            case CHANGED -> "changed";
            case GONE -> "no longer declared";
        });
        return counts.isEmpty() ? "" : " Streams: " + counts + ".";
    }

    /** What to do about streams that must move; empty if none must. */
    static String moves(TopologyDiff diff) {
        return diff.streams().stream().anyMatch(s -> !s.leaving().isEmpty())
                ? "No stream moves by itself: `stretchc plan` moves them, after the servers have changed."
                : "";
    }

    /** Streams of one account that have the same change. */
    record Streams(String account, List<String> names, String change) {
        /** The names; if there are many, the first three and the number of the others. */
        String title(UnaryOperator<String> quoted) {
            return Messages.some(names.stream().map(quoted).toList(), MOST, 3);
        }
    }

    /** The streams that change, grouped by the same change. */
    static List<Streams> streams(TopologyDiff diff) {
        Function<StreamChange, Object> change =
                s -> List.of(s.account(), s.kind(), s.replicas(), s.leaving(), s.settings(), s.observed());
        return FindingGroup.groups(diff.streams().stream(), change).stream()
                .map(all -> new Streams(
                        all.get(0).account(),
                        all.stream().map(StreamChange::name).toList(),
                        stream(all)))
                .toList();
    }

    /** What changes for streams that change alike. */
    private static String stream(List<StreamChange> all) {
        StreamChange s = all.get(0);
        return switch (s.kind()) {
            case NEW -> "new, with " + Messages.count(s.replicas().after(), "replica");
            case GONE -> "no longer declared; it stays until a person deletes it";
            case CHANGED ->
                changes(
                        s,
                        all.stream().mapToInt(StreamChange::copies).sum(),
                        all.stream().mapToLong(StreamChange::bytes).sum());
        };
    }

    private static String changes(StreamChange s, int copied, long bytes) {
        var parts = new ArrayList<String>();
        if (s.replicas().before() != s.replicas().after()) {
            parts.add("replicas " + s.replicas().before() + " → " + s.replicas().after());
        }
        var place = new ArrayList<String>();
        if (s.move() != null) {
            place.add("moves from " + sites(s.move().from()) + " to "
                    + sites(s.move().to()));
        } else if (!s.leaving().isEmpty()) {
            place.add("leaves " + names(s.leaving()));
        }
        if (copied > 0) {
            String copies = Messages.count(copied, "copy");
            place.add(s.observed() ? copies + ", " + BackupView.size(bytes) : "up to " + copies);
        }
        if (!place.isEmpty()) {
            parts.add(String.join(", ", place));
        }
        parts.addAll(first(MOST, s.settings().stream().map(SettingChange::told).toList(), "setting"));
        return String.join("; ", parts);
    }

    private static String sites(List<SiteName> sites) {
        return sites.stream().map(s -> Messages.plain(s.text())).collect(Collectors.joining(" and "));
    }

    /**
     * What differs in the effect of a loss.
     *
     * @param many whether several servers are lost, and not a site or one server
     */
    record Loss(String name, boolean many, String before, String after) {}

    /** The losses of which the effect differs; a site that is not in both topologies is compared with nothing. */
    static List<Loss> losses(TopologyDiff diff) {
        Map<String, Map<String, String>> before = effects(diff.before());
        Map<String, Map<String, String>> after = effects(diff.after());
        var names = new LinkedHashSet<>(after.keySet());
        names.addAll(before.keySet());
        return names.stream()
                .map(n -> new Loss(
                        n,
                        n.startsWith("any ") && !n.equals("any 1 server"),
                        unlike(before.get(n), after.get(n)),
                        unlike(after.get(n), before.get(n))))
                .filter(l -> !l.before().equals(l.after()))
                .toList();
    }

    /** The parts of an effect that the other one does not have. */
    private static String unlike(@Nullable Map<String, String> effect, @Nullable Map<String, String> other) {
        return effect == null
                ? "-"
                : effect.entrySet().stream()
                        .filter(e -> other == null || !e.getValue().equals(other.get(e.getKey())))
                        .map(e -> e.getKey() + e.getValue())
                        .collect(Collectors.joining("; "));
    }

    private static Map<String, Map<String, String>> effects(SurvivalTable table) {
        var effects = new LinkedHashMap<String, Map<String, String>>();
        for (SurvivalTable.Row row : table.losses()) {
            var parts = new LinkedHashMap<String, String>();
            parts.put("meta group ", SurvivalWords.meta(row.effect(), table));
            parts.put("streams: ", SurvivalWords.harm(row.effect(), Group.Kind.STREAM, table.streams()));
            // more streams take more steps, which is no other way
            String way = row.recovery() == null
                    ? "none needed"
                    : STEPS.matcher(row.recovery().text()).replaceFirst("");
            parts.put("recovery: ", way.isEmpty() ? "by a plan" : way);
            effects.put(SurvivalWords.loss(row.effect().loss()), parts);
        }
        table.shares()
                .forEach(c -> effects.put(
                        "cluster " + c,
                        Collections.singletonMap("", "stops the meta group if half of all members are there")));
        table.failures()
                .forEach(f -> effects.put(
                        "any " + Messages.count(f.count(), "server"),
                        Collections.singletonMap("", SurvivalWords.failures(f))));
        return effects;
    }
}
