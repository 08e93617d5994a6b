package io.stretchc.recovery.plan.hosts;

import io.stretchc.cluster.host.KeptStore;
import io.stretchc.cluster.host.ServerLocation;
import io.stretchc.cluster.host.StoreInventory;
import io.stretchc.platform.text.ByteCounts;
import io.stretchc.recovery.plan.Plan;
import io.stretchc.recovery.plan.PlanInput;
import io.stretchc.recovery.plan.PlanResult;
import io.stretchc.recovery.plan.Refusal;
import io.stretchc.recovery.plan.Scenario;
import io.stretchc.recovery.plan.warning.DataWarning;
import io.stretchc.recovery.steps.ByHand;
import io.stretchc.recovery.steps.HostAction;
import io.stretchc.recovery.steps.Risk;
import io.stretchc.recovery.steps.Step;
import io.stretchc.recovery.steps.StepId;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * Plans the deletion of chosen store backups and old stores. It needs no cluster, which a full volume may have stopped.
 *
 * @param servers all servers and standby servers
 */
public record PrunePlanner(PlanInput input, List<ServerLocation> servers, StoreInventory inventory) {
    /** Chooses everything that a plan can delete. */
    public static final String ALL = "all";

    private static final Duration TIMEOUT = Duration.ofMinutes(30);

    /** Plans for names that are each {@link #ALL}, a server, a directory, or both as in {@link KeptStore#id}. */
    public PlanResult plan(List<String> names) {
        List<Refusal> refusals =
                names.stream().flatMap(name -> findRefusal(name).stream()).toList();
        if (!refusals.isEmpty()) {
            return new PlanResult.Refused(refusals);
        }
        List<KeptStore> chosen = inventory.keptStores().stream()
                .filter(store -> store.isDeletable() && names.stream().anyMatch(name -> matches(name, store)))
                .toList();
        if (chosen.isEmpty()) {
            return new PlanResult.NothingToDo("stretchc has left no store backup or old store there.");
        }
        List<Step> steps = IntStream.range(0, chosen.size())
                .mapToObj(index -> toStep(index + 1, chosen.get(index)))
                .toList();
        String total = ByteCounts.formatMegabytes(
                chosen.stream().mapToLong(KeptStore::bytes).sum());
        Plan empty = Plan.empty(input, "This frees up to " + total + ". No server and no live store is changed.");
        var plan = new Plan(
                new Scenario.UpdateHosts(),
                empty.cluster(),
                empty.version(),
                empty.topology(),
                empty.snapshot(),
                empty.strategy(),
                List.of(),
                List.of(),
                List.of(),
                steps.get(0).id(),
                List.of(),
                steps,
                empty.accounts(),
                empty.limits());
        return new PlanResult.Planned(plan).withWarning(new DataWarning.KeptStoresDeleted());
    }

    /** Returns the servers whose stores must be inspected for these names, so that no other host delays the plan. */
    public static List<ServerLocation> findServersToInspect(List<String> names, List<ServerLocation> servers) {
        List<String> instances =
                names.stream().map(name -> name.split("/", 2)[0]).toList();
        List<ServerLocation> named = servers.stream()
                .filter(server -> instances.contains(server.instance()))
                .toList();
        return named.stream().map(ServerLocation::instance).toList().containsAll(instances) ? named : servers;
    }

    private Optional<Refusal> findRefusal(String name) {
        List<ServerLocation> named =
                servers.stream().filter(server -> isNameOf(name, server)).toList();
        List<KeptStore> found = inventory.keptStores().stream()
                .filter(store -> matches(name, store))
                .toList();
        if (named.isEmpty() && !found.isEmpty()) {
            return found.stream().anyMatch(KeptStore::isDeletable)
                    ? Optional.empty()
                    : Optional.of(Refusal.ofLiteral(Refusal.Reason.NOT_PRUNABLE, """
                            `%s` is not a store backup or an old store that stretchc has created.

                            If you no longer need it, delete it on its host.""", name));
        }
        Optional<String> unknownHost = inventory.uninspected().keySet().stream()
                .filter(host -> named.isEmpty()
                        || named.stream().anyMatch(server -> server.host().equals(host)))
                .findFirst();
        if (unknownHost.isPresent()) {
            return Optional.of(Refusal.ofLiteral(
                    Refusal.Reason.HOST_UNREACHABLE,
                    """
                    The store backups and old stores on `%s` are unknown. %s

                    Choose among those that `status` lists, or delete them on their host.""",
                    unknownHost.get(),
                    inventory.uninspected().get(unknownHost.get())));
        }
        return named.isEmpty() ? Optional.of(Refusal.of(Refusal.Reason.NOT_PRUNABLE, """
                        `%s` is neither a server, nor a store backup or an old store that stretchc has created.

                        To list them, run `stretchc status TOPOLOGY`.""", name)) : Optional.empty();
    }

    private static boolean matches(String name, KeptStore store) {
        return isNameOf(name, store.server()) || name.equals(store.name()) || name.equals(store.id());
    }

    private static boolean isNameOf(String name, ServerLocation server) {
        return name.equals(ALL) || name.equals(server.instance());
    }

    private static Step toStep(int number, KeptStore store) {
        return new Step(
                new StepId("prune-" + number),
                new HostAction.PruneStore(store),
                List.of(),
                List.of(),
                TIMEOUT,
                Risk.IRREVERSIBLE,
                null,
                new ByHand("on " + store.server().host() + ", delete the directory " + store.path()),
                "No server uses this directory, and nats-server does not count its size.");
    }
}
