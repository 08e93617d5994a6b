package io.stretchc.recovery.mirroring;

import static io.stretchc.recovery.mirroring.simulate.ModelSites.EAST;
import static io.stretchc.recovery.mirroring.simulate.ModelSites.ORDERS;

import io.stretchc.Topologies;
import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.compiler.mirroring.MirroredTopology;
import io.stretchc.compiler.mirroring.SiteRoles;
import io.stretchc.compiler.mirroring.SiteView;
import io.stretchc.language.diag.StretchcException;
import io.stretchc.language.topology.SiteName;
import io.stretchc.recovery.journal.Progress;
import io.stretchc.recovery.mirroring.planning.MirroredPlanner;
import io.stretchc.recovery.mirroring.simulate.ModelSites;
import io.stretchc.recovery.mirroring.stages.Coordinator;
import io.stretchc.recovery.mirroring.state.SiteConsumer;
import io.stretchc.recovery.run.ApplyFailure;
import io.stretchc.recovery.stages.Stage;
import io.stretchc.recovery.stages.StagedPlan;
import io.stretchc.recovery.steps.StepId;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;

/** Edits a topology, and runs {@code plan} and {@code apply} on {@link ModelSites}. */
public final class ModelOperator {
    public static final String ORDERS_ENTRY =
            "{ name: ORDERS, account: APP, subjects: [\"orders.>\"], consumers: [{ name: billing }] }";
    public static final String SETTINGS_ENTRY = "{ kv: SETTINGS, account: OPS }";
    public static final String JOBS_ENTRY =
            "{ name: JOBS, account: APP, subjects: [\"jobs.>\"], retention: workqueue, mirroring: false }";
    public static final List<String> ENTRIES = List.of(ORDERS_ENTRY, SETTINGS_ENTRY, JOBS_ENTRY);
    private static final Map<List<Object>, MirroredTopology> TOPOLOGIES = new ConcurrentHashMap<>();
    private static final String MOVE_COMMAND = "move_clients: [move-clients, \"{site}\"]";
    private static final int MAX_PLANS = 4;

    public final ModelSites sites;
    public SiteName primary = EAST;
    public List<String> entries = ENTRIES;
    public boolean hasMoveCommand = true;
    public List<String> warnings = List.of();

    /** A plan, with the topology and the journal that {@code apply} keeps beside it. */
    public record Saved(StagedPlan plan, MirroredTopology topology, Progress journal) {
        public Saved withoutJournal() {
            return new Saved(plan, topology, new Progress());
        }

        public Saved withStages(List<Stage> stages) {
            var edited = new StagedPlan(
                    plan.operation(),
                    plan.cluster(),
                    plan.topology(),
                    plan.roles(),
                    plan.lostSite(),
                    plan.outlooks(),
                    plan.warnings(),
                    stages);
            return new Saved(edited, topology, journal);
        }

        public Saved without(Stage.Kind kind) {
            return withStages(
                    plan.stages().stream().filter(stage -> stage.kind() != kind).toList());
        }
    }

    public ModelOperator() {
        this(new ModelSites(topologyOf(EAST, ENTRIES)));
    }

    private ModelOperator(ModelSites sites) {
        this.sites = sites;
    }

    /** Returns an operator with the same file, and other sites. */
    public ModelOperator on(ModelSites others) {
        var copy = new ModelOperator(others);
        copy.primary = primary;
        copy.entries = entries;
        copy.hasMoveCommand = hasMoveCommand;
        return copy;
    }

    public ModelOperator copy() {
        return on(new ModelSites(sites));
    }

    static MirroredTopology topologyOf(SiteName primary, List<String> entries) {
        return topologyOf(primary, entries, MOVE_COMMAND);
    }

    private static MirroredTopology topologyOf(SiteName primary, List<String> entries, String moveClients) {
        return TOPOLOGIES.computeIfAbsent(
                List.of(primary, entries, moveClients),
                key -> MirroredTopology.of(
                                Topologies.read("""
                format: 1
                cluster:
                  name: SHOP
                  server_version: 2.15.4
                  mirroring:
                    primary: %s
                    authorization: { user: link, password: { env: LINK_PASSWORD } }
                    %s
                defaults: { store_dir: /var/lib/nats }
                sites:
                  - { name: east, servers: [{ name: east_1, host: e1.example.net }] }
                  - { name: west, servers: [{ name: west_1, host: w1.example.net }] }
                accounts:
                  - { name: SYS, system: true, users: [{ user: admin, password: { env: ADMIN_PASSWORD } }] }
                  - { name: APP, users: [{ user: app, password: { env: APP_PASSWORD } }] }
                  - { name: OPS, users: [{ user: ops, password: { env: OPS_PASSWORD } }] }
                streams: [%s]
                """.formatted(primary, moveClients, String.join(", ", entries))))
                        .orElseThrow());
    }

    public MirroredTopology topology() {
        return topologyOf(primary, entries, hasMoveCommand ? MOVE_COMMAND : "");
    }

    public void changePrimary() {
        primary = topology().otherSite(primary);
    }

    public MirroredPlanner.Input input(List<SiteName> observed) throws QueryFault {
        return new MirroredPlanner.Input(
                topology(),
                ModelSitePlanner.SOURCE,
                sites.observe(observed),
                sites,
                new ModelSitePlanner(sites, topology()),
                sites);
    }

    public MirroredPlanResult tryPlan() throws QueryFault {
        return MirroredPlanner.planNext(input(topology().sites()));
    }

    public MirroredPlanResult tryPlanWithout(SiteName lost) throws ApplyFailure, QueryFault {
        return MirroredPlanner.planWithout(lost, input(List.of(topology().otherSite(lost))));
    }

    public Saved plan() throws QueryFault {
        return save(tryPlan());
    }

    public Saved planWithout(SiteName lost) throws ApplyFailure, QueryFault {
        return save(tryPlanWithout(lost));
    }

    public Saved save(MirroredPlanResult result) {
        if (result instanceof MirroredPlanResult.Planned planned) {
            return new Saved(planned.plan(), topology(), new Progress());
        }
        throw new AssertionError(result);
    }

    public void apply(Saved saved) throws StretchcException {
        sites.applied = saved.topology();
        var coordinator = new Coordinator(
                new Coordinator.Setup(saved.plan(), saved.topology(), sites, saved.journal()::add, sites, line -> {}),
                saved.journal());
        coordinator.run(null);
        warnings = coordinator.warnings();
    }

    /** Applies a plan, and kills the run after a step. Returns whether it got that far. */
    public boolean interrupt(Saved saved, int steps) throws StretchcException {
        var count = new AtomicInteger();
        return interrupt(saved, step -> count.incrementAndGet() == steps);
    }

    public boolean interrupt(Saved saved, Predicate<String> isLast) throws StretchcException {
        ModelSites.StepHook previous = sites.hook;
        sites.hook = step -> {
            previous.after(step);
            if (isLast.test(step)) {
                throw new CancellationException();
            }
        };
        try {
            apply(saved);
            return false;
        } catch (CancellationException e) {
            return true;
        } finally {
            sites.hook = previous;
        }
    }

    /** Plans and applies until nothing is left. */
    public void settle() throws StretchcException {
        for (int i = 0; i < MAX_PLANS; i++) {
            Saved next = plan();
            if (next.plan().isEmpty()) {
                return;
            }
            apply(next);
        }
        throw new AssertionError("the plans never end: " + plan().plan().stages());
    }

    /** Runs {@code checkpoint}. */
    public void saveCheckpoint() throws StretchcException {
        SiteRoles roles = roles();
        var stage = new Stage(
                new StepId("checkpoint"),
                Stage.Kind.COPY_CONSUMERS,
                SiteView.of(topology().otherSite(roles.primary()), roles),
                null);
        var plan = new StagedPlan(
                StagedPlan.Operation.CHANGE,
                "SHOP",
                ModelSitePlanner.SOURCE,
                roles,
                null,
                List.of(),
                List.of(),
                List.of(stage));
        apply(new Saved(plan, topology(), new Progress()));
    }

    public SiteRoles roles() throws QueryFault {
        return sites.observe(topology().sites()).roles().orElseThrow();
    }

    /** Settles the sites, and checks all guarantees. */
    public void settleAndCheck() throws StretchcException {
        settle();
        sites.rules().checkSettled(primary);
    }

    public void removeLeaderOfConsumer(SiteName site) {
        sites.get(site, ORDERS)
                .consumers
                .replaceAll((name, consumer) -> new SiteConsumer(name, consumer.config(), OptionalLong.empty()));
    }
}
