package io.stretchc.render;

import io.stretchc.change.survival.Failures;
import io.stretchc.change.survival.Group;
import io.stretchc.change.survival.GroupFate;
import io.stretchc.change.survival.LossCase;
import io.stretchc.change.survival.Survival;
import io.stretchc.change.survival.SurvivalTable;
import io.stretchc.language.diag.Messages;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** The words that all renderers of survival tables use. Names are unescaped; each renderer escapes them. */
final class SurvivalWords {
    private static final int MOST_NAMES = 6;

    private SurvivalWords() {}

    static String basis(SurvivalTable table) {
        return Messages.count(table.servers(), "server") + " in " + Messages.count(table.sites(), "site") + ", "
                + Messages.count(table.streams(), "stream")
                + (table.observed()
                        ? " and " + Messages.count(table.consumers(), "durable consumer") + " as observed"
                        : " as declared")
                + (table.version() == null ? "" : ", nats-server " + table.version());
    }

    /** What the table leaves out; empty if it has everything. */
    static String scope(SurvivalTable table) {
        return table.shares().isEmpty() ? "" : Messages.text("""
                        Its streams survive what this table says. Its meta group does not belong to it alone: gateways make
                        one group of it and %s, and the table counts the members of `%s` only. While more than half of all
                        members of all clusters answer, streams can be created, changed and moved. `stretchc simulate --live`
                        counts all of them.""", table.shares(), table.cluster());
    }

    /** The groups that have members: their names, these members, and what stops them. */
    static List<List<String>> groups(SurvivalTable table) {
        return table.breaking().stream()
                .filter(b -> b.group().size() > 0)
                .map(b -> List.of(names(b), members(b.group()), stoppedBy(b)))
                .toList();
    }

    static String loss(LossCase loss) {
        var parts = new ArrayList<String>();
        loss.sites().forEach(s -> parts.add("site " + s));
        loss.single().forEach(s -> parts.add(s.text()));
        return String.join(" + ", parts);
    }

    /**
     * The table of losses, with its heading. Servers whose losses have the same effect share a row, since a large cluster
     * has many of them.
     */
    static List<List<String>> losses(SurvivalTable table) {
        Map<List<String>, List<String>> rows = new LinkedHashMap<>();
        for (SurvivalTable.Row row : table.losses()) {
            Survival.Effect effect = row.effect();
            LossCase loss = effect.loss();
            boolean one = loss.sites().isEmpty() && loss.servers().size() == 1;
            var cells = new ArrayList<String>();
            cells.add(one ? "" : loss(loss));
            cells.add(meta(effect, table));
            cells.add(harm(effect, Group.Kind.STREAM, table.streams()));
            if (table.consumers() > 0) {
                cells.add(harm(effect, Group.Kind.CONSUMER, table.consumers()));
            }
            cells.add(row.recovery() == null ? "none needed" : row.recovery().text());
            rows.computeIfAbsent(cells, c -> new ArrayList<>()).add(loss(loss));
        }
        var lines = new ArrayList<List<String>>();
        lines.add(
                table.consumers() > 0
                        ? List.of("Loss", "Meta group", "Streams", "Consumers", "Recovery")
                        : List.of("Loss", "Meta group", "Streams", "Recovery"));
        rows.forEach((cells, names) -> {
            cells.set(0, (names.size() > 1 ? "any one of " : "") + listed(names));
            lines.add(cells);
        });
        return lines;
    }

    static String meta(Survival.Effect effect, SurvivalTable table) {
        int size = table.breaking().get(0).group().size();
        return size == 0 ? "none" : effect.meta().title() + ", " + effect.votersLeft() + " of " + size + " left";
    }

    static String harm(Survival.Effect effect, Group.Kind kind, int all) {
        if (all == 0) {
            return "none";
        }
        if (effect.count(kind, GroupFate.SURVIVES) == all) {
            return all == 1 ? "survives" : "all " + all + " survive";
        }
        return effect.harm().getOrDefault(kind, Collections.emptyMap()).entrySet().stream()
                .map(e -> e.getValue() + " "
                        + (e.getKey() == GroupFate.SURVIVES && e.getValue() > 1
                                ? "survive"
                                : e.getKey().title()))
                .collect(Collectors.joining(", "));
    }

    static String failures(Failures f) {
        if (f.worst() == null) {
            return "stops nothing";
        }
        var parts = new ArrayList<String>();
        parts.add(
                f.metaStops() == 0
                        ? "never stops the meta group"
                        : "stops the meta group in " + share(f.metaStops(), f));
        parts.add(f.streamsStop() == 0 ? "stops no stream" : "stops a stream in " + share(f.streamsStop(), f));
        parts.add(f.streamsLost() == 0 ? "loses none" : "loses one in " + share(f.streamsLost(), f));
        return String.join(", ", parts) + "; worst: " + loss(f.worst());
    }

    private static String share(long sets, Failures f) {
        return sets == f.sets() ? "every case" : Messages.number(sets) + " of " + Messages.number(f.sets()) + " cases";
    }

    static String name(Group group) {
        return switch (group.kind()) {
            case META -> "meta group";
            case STREAM, CONSUMER -> group.name() + " of " + group.account();
        };
    }

    private static String names(Survival.Breaking alike) {
        return Messages.some(alike.groups().stream().map(SurvivalWords::name).toList(), 4, 3);
    }

    private static String members(Group group) {
        return group.size() + (group.placed() ? ": " : " among ") + listed(group.servers());
    }

    private static String listed(Collection<?> names) {
        return Messages.some(names, MOST_NAMES, MOST_NAMES - 1);
    }

    private static String stoppedBy(Survival.Breaking breaking) {
        var causes = new ArrayList<>(
                breaking.losses().stream().map(SurvivalWords::loss).toList());
        causes.add(breaking.servers() == 1 ? "any of its servers" : "any " + breaking.servers() + " of its servers");
        return String.join("; ", causes);
    }

    /** A harmed group in one case: what is left of it, and whether that depends on where its replicas are. */
    static String harmed(Group group, LossCase loss) {
        int worst = group.left(loss.servers());
        int best = group.leftAtBest(loss.servers());
        String left = worst == best
                ? worst + " of " + group.size() + " left"
                : worst + " to " + best + " of " + group.size() + " left, depending on its placement";
        return group.fate(loss.servers()).title() + ", " + left;
    }
}
