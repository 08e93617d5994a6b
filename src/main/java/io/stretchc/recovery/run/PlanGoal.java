package io.stretchc.recovery.run;

import io.stretchc.compiler.resolve.ClusterModel;
import io.stretchc.compiler.resolve.Role;
import io.stretchc.compiler.resolve.ServerModel;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.SiteName;
import io.stretchc.recovery.journal.Entry;
import io.stretchc.recovery.plan.ConfigurationChange;
import io.stretchc.recovery.plan.LeftOut;
import io.stretchc.recovery.plan.ObservedConfiguration;
import io.stretchc.recovery.plan.Plan;
import io.stretchc.recovery.plan.Scenario;
import io.stretchc.recovery.steps.Step;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What the executor must know of a plan and cannot learn from its steps. A plan has steps only for what is left to do:
 * the rest of a permanent failover may remove no server, and a drain may find a server already empty.
 *
 * <p>Every other decision is made from the steps and their traits. Besides this class, only the code that plans again
 * or checks the end state reads the scenario; {@code ScenarioReadersTest} lists it.
 */
public final class PlanGoal {
    private static final Set<String> STORE_SETTINGS = Set.of("jetstream", "jetstream.store_dir");

    private final Plan plan;
    private final Scenario scenario;

    private PlanGoal(Plan plan) {
        this.plan = plan;
        this.scenario = plan.scenario();
    }

    public static PlanGoal of(Plan plan) {
        return new PlanGoal(plan);
    }

    /** Returns whether a snapshot is enough to create the plan again. One that came from the state of hosts is not. */
    public boolean canBePlannedAgain() {
        return !scenario.isPlannedFromHosts();
    }

    /** Returns the request to start stopped servers, which must still fit their hosts; empty for other plans. */
    public Optional<Scenario.Start> startRequest() {
        return scenario instanceof Scenario.Start start ? Optional.of(start) : Optional.empty();
    }

    /** Returns the site or the servers that fail or return together; null if the plan is about none. */
    public @Nullable SiteName failureScope() {
        return scenario.site();
    }

    /** Returns whether the plan fails over from its {@link #failureScope}, which will not return with its data. */
    public boolean isPermanentFailover() {
        return scenario.recovers();
    }

    /** Returns whether the plan fails over, permanently or temporarily. */
    public boolean isFailover() {
        return scenario.lost() != null;
    }

    /** Returns the servers that the operator has declared permanently lost. */
    public List<ServerName> findServersDeclaredLost(ClusterModel cluster) {
        if (!scenario.assumesPermanentLoss()) {
            return List.of();
        }
        return cluster.all()
                .filter(server -> scenario.servers().contains(server.name())
                        || (server.role() == Role.SERVER && Objects.equals(server.site(), scenario.site())))
                .map(ServerModel::name)
                .toList();
    }

    /** Returns whether servers return with their old stores, even if the plan need not start them. */
    boolean keepsStores() {
        return scenario.keepStores() || restartsStrandedServer();
    }

    /** Returns whether the plan begins with a server that was down or cut off when it was created. */
    public boolean restartsStrandedServer() {
        return plan.steps().stream().anyMatch(PlanGoal::isRestartOfStrandedServer);
    }

    /** Every other restart has preconditions, since the cluster must be able to do without a running server. */
    public static boolean isRestartOfStrandedServer(Step step) {
        return step.action().restartedServer() != null && step.before().isEmpty();
    }

    /** Returns whether the plan repairs streams and nothing else. */
    public boolean onlyRepairs() {
        return scenario instanceof Scenario.Refill;
    }

    /** Returns whether the operator may take the success of the plan for that of changes which it does not make. */
    public boolean mayLeaveRequestedChanges() {
        LeftOut leftOut = plan.leftOut();
        return onlyRepairs() || (leftOut != null && leftOut.isForced());
    }

    /** Returns the servers that can be stopped after the plan. */
    public List<ServerName> drainedServers() {
        return scenario.relieved();
    }

    /** Returns the servers that leave the cluster, as the previous topology declared them. */
    public List<Scenario.Former> leavingServers() {
        return scenario.former();
    }

    /** Returns whether the cluster, or a part of it, gets another topology than the one that it runs. */
    public boolean changesTopology() {
        return scenario.changesTopology();
    }

    /** Returns whether all servers and streams get another topology. */
    public boolean changesEntireTopology() {
        return scenario.changesEntireTopology();
    }

    /** Returns the paths of the settings that the plan lists as changed on a server, with those of the accounts. */
    public List<String> changedSettings(ServerName server) {
        if (!(scenario instanceof Scenario.Converge change)) {
            return List.of();
        }
        return Stream.concat(
                        change.configurationChanges().stream()
                                .filter(listed -> listed.servers().isEmpty()
                                        || listed.servers().contains(server))
                                .map(ConfigurationChange::setting),
                        change.observed().stream()
                                .filter(observed -> observed.server().equals(server))
                                .flatMap(observed -> observed.changes().stream())
                                .map(ObservedConfiguration.ReportedChange::setting))
                .toList();
    }

    /** Returns the servers that may start on an empty store although no step says so: it is new, elsewhere, or for another key. */
    public Set<ServerName> findServersWithNewStores() {
        return plan.steps().stream()
                .flatMap(step -> Stream.ofNullable(step.action().server()))
                .distinct()
                .filter(server -> scenario.isFirstDeployment()
                        || losesKey(server)
                        || changedSettings(server).stream().anyMatch(STORE_SETTINGS::contains))
                .collect(Collectors.toSet());
    }

    private boolean losesKey(ServerName server) {
        return scenario instanceof Scenario.Converge change
                && change.storeChange() != null
                && change.storeChange().servers().contains(server);
    }

    /** Returns the first entry of the plan's journal. */
    public Entry.Opened journalHeader(String planId, Instant now) {
        return new Entry.Opened(
                now,
                planId,
                plan.cluster(),
                scenario.word(),
                scenario.subject(),
                plan.steps().size());
    }

    /** Returns whether the plan fences a mirrored site from which the other one takes over. */
    public boolean fencesForPromotion() {
        return plan.steps().stream().anyMatch(step -> step.action().fencesForPromotion());
    }
}
