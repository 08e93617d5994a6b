package io.stretchc.recovery.plan.context;

import io.stretchc.compiler.resolve.Role;
import io.stretchc.compiler.resolve.ServerModel;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.ServerSpec;
import io.stretchc.language.topology.Site;
import io.stretchc.recovery.plan.PlanningContext;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * The servers that come back to a site, and those that were there in their place.
 *
 * @param starts the servers of the site that are to run: the originals, or their replacements
 * @param unmade the servers of the site for which there is no replacement
 * @param former the names of the site under which nothing but a stand-in may answer
 * @param standIns the empty servers that answer under former names
 * @param guests the arbiters that answer
 */
public record ReturningServers(
        List<ServerModel> starts,
        List<ServerName> unmade,
        List<ServerName> former,
        SortedSet<ServerName> standIns,
        List<ServerName> guests) {
    /** Nobody comes back. */
    public static final ReturningServers NONE =
            new ReturningServers(List.of(), List.of(), List.of(), new TreeSet<>(), List.of());

    /** Chooses new names: a removed name is not admitted again, so each server takes the next name that was never a member. */
    public static ReturningServers replaced(PlanningContext facts) {
        var starts = new ArrayList<ServerModel>();
        var unmade = new ArrayList<ServerName>();
        var former = new TreeSet<ServerName>();
        SortedSet<ServerName> standIns = facts.standIns();
        for (ServerSpec spec : specs(facts)) {
            ServerModel model = replacement(facts, spec, standIns);
            if (model == null) {
                unmade.add(spec.currentName());
                continue;
            }
            starts.add(model);
            for (int g = 0; !spec.nameIn(g).equals(model.name()); g++) {
                former.add(spec.nameIn(g));
            }
        }
        return new ReturningServers(starts, unmade, List.copyOf(former), standIns, facts.runningGuests());
    }

    /** Takes the servers under their own names, with their data. */
    public static ReturningServers originals(PlanningContext facts) {
        List<ServerModel> starts = facts.declaredVotersInSite().stream()
                .flatMap(n -> facts.model(n).stream())
                .toList();
        return new ReturningServers(starts, List.of(), List.of(), facts.standIns(), facts.runningGuests());
    }

    private static List<ServerSpec> specs(PlanningContext facts) {
        List<ServerName> voters = facts.declaredVotersInSite();
        return facts.topology.sites().stream()
                .filter(s -> s.name().equals(facts.site()))
                .flatMap((Site s) -> s.servers().stream())
                .filter(s -> voters.contains(s.currentName()))
                .toList();
    }

    /** The replacement that runs already, else the first in reserve; the server that the topology calls current only if that is a new name. */
    private static @Nullable ServerModel replacement(
            PlanningContext facts, ServerSpec spec, SortedSet<ServerName> standIns) {
        List<ServerModel> named = facts.cluster()
                .all()
                .filter(m -> m.role() == Role.SERVER || m.role() == Role.REPLACEMENT)
                .filter(m -> generation(m.name(), spec) >= Math.max(1, spec.generation()))
                .sorted(Comparator.comparing(m -> generation(m.name(), spec)))
                .toList();
        return named.stream()
                .filter(m -> facts.isReachable(m.name()) && !standIns.contains(m.name()))
                .findFirst()
                .orElseGet(() -> named.stream()
                        .filter(m -> !facts.metaMembers.contains(m.name()))
                        .min(Comparator.comparing(m -> m.role() != Role.REPLACEMENT))
                        .orElse(null));
    }

    /** The generation of the server that the name stands for; -1 if it is not a name of it. */
    private static int generation(ServerName name, ServerSpec spec) {
        if (name.equals(spec.name())) {
            return 0;
        }
        String prefix = spec.name().text() + ".";
        String number = name.text().startsWith(prefix) ? name.text().substring(prefix.length()) : "";
        return number.matches("[1-9][0-9]{0,8}") ? Integer.parseInt(number) : -1;
    }

    /** Returns whether the site was never given up, and all its servers answer. */
    public boolean neverGone(PlanningContext facts) {
        List<ServerName> own = facts.declaredVotersInSite();
        return facts.leader() != null
                && standIns.isEmpty()
                && own.stream().allMatch(n -> former.contains(n) || unmade.contains(n))
                && facts.reachableMembers().containsAll(own);
    }

    public List<ServerName> names() {
        return ServerModel.names(starts);
    }

    /** Servers that can hold streams when all is done, with their tags. */
    public SortedMap<ServerName, List<String>> natives(PlanningContext facts) {
        var natives = new TreeMap<ServerName, List<String>>();
        facts.reachableServers.forEach((name, state) -> {
            boolean member = !facts.membersKnown || facts.metaMembers.contains(name);
            if (member && !guests.contains(name) && !standIns.contains(name) && !former.contains(name)) {
                natives.put(name, state.tags());
            }
        });
        starts.forEach(m -> natives.putIfAbsent(m.name(), m.tags()));
        return natives;
    }

    /** Former names that are members although nobody answers under them, as after a stand-in was stopped. Other stand-ins show that the site was given up. */
    public List<ServerName> vacant(PlanningContext facts) {
        return standIns.isEmpty()
                ? List.of()
                : facts.filterUnreachable(facts.metaMembersInSite()).stream()
                        .filter(former::contains)
                        .toList();
    }

    /** Members that are to be removed: arbiters and stand-ins. */
    public List<ServerName> leaving() {
        var leaving = new TreeSet<ServerName>(standIns);
        leaving.addAll(guests);
        return List.copyOf(leaving);
    }
}
