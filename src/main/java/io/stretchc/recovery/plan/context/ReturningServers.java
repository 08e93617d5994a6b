package io.stretchc.recovery.plan.context;

import io.stretchc.compiler.resolve.Role;
import io.stretchc.compiler.resolve.ServerModel;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.ServerSpec;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * The servers that rejoin the cluster in a failback, and the standbys that voted in their place.
 *
 * @param servers the servers that must run in the end: the originals, or their replacements
 * @param withoutReplacement the servers of the site for which the topology declares no unused replacement
 * @param formerNames the names under which no process other than a stand-in may run now
 * @param standIns the running stand-ins that the plan removes
 * @param arbiters the running arbiters that the plan removes
 */
public record ReturningServers(
        List<ServerModel> servers,
        List<ServerName> withoutReplacement,
        List<ServerName> formerNames,
        SortedSet<ServerName> standIns,
        List<ServerName> arbiters) {
    public static final ReturningServers NONE =
            new ReturningServers(List.of(), List.of(), List.of(), Collections.emptySortedSet(), List.of());

    private static final int NO_GENERATION = -1;

    /**
     * The site rejoins under new names, because the meta group does not admit a removed name. Each server takes its
     * next unused generation: {@code us_1} becomes {@code us_1.1}, and then {@code us_1.2}.
     */
    public static ReturningServers underNewNames(PlanningContext context) {
        var replacements = new ArrayList<ServerModel>();
        var withoutReplacement = new ArrayList<ServerName>();
        var formerNames = new TreeSet<ServerName>();
        for (ServerSpec spec : votersOfSite(context)) {
            Optional<ServerModel> replacement = findReplacement(context, spec);
            if (replacement.isEmpty()) {
                withoutReplacement.add(spec.currentName());
                continue;
            }
            replacements.add(replacement.get());
            for (int generation = 0;
                    !spec.nameForGeneration(generation).equals(replacement.get().name());
                    generation++) {
                formerNames.add(spec.nameForGeneration(generation));
            }
        }
        return new ReturningServers(
                replacements,
                withoutReplacement,
                List.copyOf(formerNames),
                context.runningStandIns(),
                context.arbitersToRemoveAfterRejoin());
    }

    /** The site rejoins under its own names, with its data. */
    public static ReturningServers underOwnNames(PlanningContext context) {
        List<ServerModel> originals = context.declaredVotersInSite().stream()
                .flatMap(server -> context.model(server).stream())
                .toList();
        return new ReturningServers(
                originals,
                List.of(),
                List.of(),
                new TreeSet<>(context.standInsForSite()),
                context.arbitersToRemoveAfterRejoin());
    }

    private static List<ServerSpec> votersOfSite(PlanningContext context) {
        List<ServerName> voters = context.declaredVotersInSite();
        return context.topology().sites().stream()
                .filter(site -> site.name().equals(context.failureScope()))
                .flatMap(site -> site.servers().stream())
                .filter(spec -> voters.contains(spec.currentName()))
                .toList();
    }

    /**
     * Returns the replacement that already runs, or else the first one that is not a member. The generation that the
     * topology calls current is the last choice, and generation 0 never qualifies.
     */
    private static Optional<ServerModel> findReplacement(PlanningContext context, ServerSpec spec) {
        List<ServerModel> generations = context.cluster()
                .all()
                .filter(model -> model.role() == Role.SERVER || model.role() == Role.REPLACEMENT)
                .filter(model -> generationOf(model.name(), spec) >= Math.max(1, spec.generation()))
                .sorted(Comparator.comparing(model -> generationOf(model.name(), spec)))
                .toList();
        Set<ServerName> standIns = context.runningStandIns();
        Optional<ServerModel> running = generations.stream()
                .filter(model -> context.isReachable(model.name()) && !standIns.contains(model.name()))
                .findFirst();
        return running.or(() -> generations.stream()
                .filter(model -> !context.metaMembers().contains(model.name()))
                .min(Comparator.comparing(model -> model.role() != Role.REPLACEMENT)));
    }

    private static int generationOf(ServerName name, ServerSpec spec) {
        if (name.equals(spec.name())) {
            return 0;
        }
        String prefix = spec.name().text() + ".";
        String suffix = name.text().startsWith(prefix) ? name.text().substring(prefix.length()) : "";
        return suffix.matches("[1-9][0-9]{0,8}") ? Integer.parseInt(suffix) : NO_GENERATION;
    }

    public List<ServerName> names() {
        return ServerModel.names(servers);
    }

    /** Returns the returning and the former names. A failback expects that they may be unreachable. */
    public List<ServerName> currentAndFormerNames() {
        return Lists.concat(names(), formerNames);
    }

    /**
     * Returns whether the site was never declared lost: all its servers are reachable members under their old names.
     */
    public boolean isSiteIntact(PlanningContext context) {
        List<ServerName> voters = context.declaredVotersInSite();
        return context.hasMetaLeader()
                && standIns.isEmpty()
                && voters.stream()
                        .allMatch(server -> formerNames.contains(server) || withoutReplacement.contains(server))
                && context.reachableMembers().containsAll(voters);
    }

    /** Returns the servers that can hold streams after the failback, with their tags. */
    public SortedMap<ServerName, List<String>> finalHostTags(PlanningContext context) {
        SortedMap<ServerName, List<String>> hosts = context.reachableMemberTags();
        hosts.keySet()
                .removeIf(server ->
                        arbiters.contains(server) || standIns.contains(server) || formerNames.contains(server));
        servers.forEach(model -> hosts.putIfAbsent(model.name(), model.tags()));
        return hosts;
    }

    /**
     * Returns the former names that are still members but unreachable, provided that other stand-ins run. Those show
     * that the site was declared lost, so these must be stand-ins that were stopped.
     */
    public List<ServerName> stoppedStandIns(PlanningContext context) {
        if (standIns.isEmpty()) {
            return List.of();
        }
        return context.filterUnreachable(context.metaMembersInSite()).stream()
                .filter(formerNames::contains)
                .toList();
    }

    /** Returns the arbiters and stand-ins that voted while the site was down, in the order in which to remove them. */
    public List<ServerName> temporaryServers(PlanningContext context) {
        var running = new TreeSet<ServerName>(standIns);
        running.addAll(arbiters);
        return Lists.concat(stoppedStandIns(context), running);
    }
}
