package io.stretchc.render;

import static io.stretchc.recovery.steps.Trait.COUNTS_SERVERS;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.stretchc.compiler.resolve.ResolvedTopology;
import io.stretchc.compiler.resolve.Role;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.SiteName;
import io.stretchc.recovery.plan.LossEntry;
import io.stretchc.recovery.plan.Plan;
import io.stretchc.recovery.steps.Action;
import io.stretchc.recovery.steps.Condition;
import io.stretchc.recovery.steps.Peer;
import io.stretchc.recovery.steps.Step;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Derives from the steps of a plan and its loss report which servers there are, and what becomes of them: the census says
 * which servers answer and which must not, the steps say which are started, removed and stopped. Only the topology knows
 * the sites of all servers; without it, those that the plan is not about are drawn together.
 */
final class PlanScene {
    /** The state in which a server is drawn. */
    enum Mark {
        /** It answers. */
        @JsonProperty("alive")
        ALIVE,
        /** A member that does not answer. */
        @JsonProperty("silent")
        SILENT,
        /** A name that must not answer, although it need not be that of a member. */
        @JsonProperty("absent")
        ABSENT,
        /** The plan starts it. */
        @JsonProperty("started")
        STARTED,
        /** No longer a member. */
        @JsonProperty("removed")
        REMOVED,
        /** Stopped for good. */
        @JsonProperty("stopped")
        STOPPED
    }

    /**
     * A server in a picture.
     *
     * @param here whether it is in the site that the plan is about
     * @param place its site, or words for it
     * @param role its role, if the plan says so
     * @param before its state before the plan; null if the plan is the first to start it
     * @param after its state when the plan is done
     * @param copies the number of streams of which it has a copy that the plan relies on
     */
    record Figure(
            ServerName name,
            boolean here,
            String place,
            @Nullable Role role,
            @Nullable Mark before,
            Mark after,
            long copies) {
        Figure marked(Mark other) {
            return new Figure(name, here, place, role, before, other, copies);
        }
    }

    private final Plan plan;
    private final @Nullable ResolvedTopology topology;
    private final Set<ServerName> members = new TreeSet<>();
    private final Map<ServerName, Role> roles = new TreeMap<>();
    private final TreeMap<String, Figure> figures = new TreeMap<>();

    PlanScene(PlanView view) {
        plan = view.plan();
        topology = view.topology();
        if (topology != null) {
            topology.backbone().servers().forEach(s -> members.add(s.name()));
        }
        plan.steps().forEach(s -> foresee(s.action()));
        plan.steps().forEach(this::take);
    }

    /** The servers by name, those that the plan is about first; no reserve that only must not run. */
    List<Figure> figures() {
        return figures.values().stream()
                .filter(f -> topology == null || f.after() != Mark.ABSENT)
                .sorted(Comparator.comparing((Figure f) -> !f.here()).thenComparing(Figure::name))
                .toList();
    }

    /** What only later steps say of the servers that run in the beginning. */
    private void foresee(Action action) {
        Stream.of(removed(action), action.role() == Role.STAND_IN ? action.starts() : null)
                .filter(Objects::nonNull)
                .forEach(members::add);
        if (action.stops() != null && action.role() != null) {
            roles.put(action.stops(), action.role());
        }
    }

    /** A peer without a name is not drawn. */
    private static @Nullable ServerName removed(Action action) {
        Peer peer = action.leavesMetaGroup();
        return peer == null ? null : peer.name();
    }

    private boolean named(ServerName name) {
        return plan.scenario().servers().contains(name);
    }

    /** No server of a lost site answers; elsewhere, the plan names the servers that do not. */
    private void seen(Condition condition) {
        boolean site = plan.scenario().site() != null;
        condition.answering().forEach(n -> add(n, named(n), Mark.ALIVE));
        condition.silent().forEach(n -> add(n, site || named(n), members.contains(n) ? Mark.SILENT : Mark.ABSENT));
    }

    private void add(ServerName name, boolean here, Mark mark) {
        long copies = plan.losses().stream()
                .map(LossEntry::survivors)
                .filter(s -> mark == Mark.ALIVE && s.contains(name))
                .count();
        Role role = mark == Mark.ALIVE ? roles.get(name) : null;
        figures.putIfAbsent(key(name, here), new Figure(name, here, place(name, role, here), role, mark, mark, copies));
    }

    private String place(ServerName name, @Nullable Role role, boolean here) {
        Optional<SiteName> site = topology == null
                ? Optional.empty()
                : topology.backbone()
                        .all()
                        .filter(s ->
                                s.name().equals(name) && (role == null ? s.role() != Role.STAND_IN : s.role() == role))
                        .flatMap(s -> Stream.ofNullable(s.site()))
                        .findFirst();
        String subject = here ? plan.scenario().subject() : "";
        return site.map(SiteName::text)
                .orElse(!subject.isEmpty() ? subject : plan.scenario().site() != null ? "all other sites" : "servers");
    }

    private static String key(ServerName name, boolean here) {
        return name.text() + (here ? " here" : " there");
    }

    private void take(Step step) {
        Action action = step.action();
        if (action.is(COUNTS_SERVERS)) {
            step.after().forEach(this::seen);
        }
        ServerName starts = action.starts();
        SiteName site = action.site();
        if (starts != null && site != null) {
            SiteName about = plan.scenario().site();
            boolean here = about == null ? named(starts) : site.equals(about);
            Role role = action.role();
            figures.compute(key(starts, here), (key, old) -> {
                Mark before = old == null ? null : old.before();
                return new Figure(starts, here, place(starts, role, here), role, before, Mark.STARTED, 0);
            });
        }
        ServerName removed = removed(action);
        if (removed != null) {
            if (!figures.containsKey(key(removed, false))) {
                add(removed, true, roles.containsKey(removed) ? Mark.ALIVE : Mark.SILENT);
            }
            change(removed, Mark.REMOVED);
        }
        if (action.stops() != null) {
            change(action.stops(), Mark.STOPPED);
        }
    }

    /** Of two servers with the same name, the one that runs: the other is the lost one that it stands in for. */
    private void change(ServerName name, Mark mark) {
        Set<Mark> running = EnumSet.of(Mark.ALIVE, Mark.STARTED, Mark.REMOVED);
        for (String key : List.of(key(name, false), key(name, true))) {
            Figure f = figures.get(key);
            if (f != null && (mark != Mark.STOPPED || running.contains(f.after()))) {
                figures.put(key, f.marked(mark));
                return;
            }
        }
    }
}
