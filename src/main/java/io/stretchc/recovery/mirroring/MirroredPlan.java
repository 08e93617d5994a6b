package io.stretchc.recovery.mirroring;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.stretchc.compiler.mirroring.SiteRoles;
import io.stretchc.language.topology.SiteName;
import io.stretchc.platform.json.Stored;
import io.stretchc.recovery.mirroring.state.MirroredState;
import io.stretchc.recovery.plan.Plan;
import io.stretchc.recovery.plan.Scenario;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The ordered stages of an operation on mirrored clusters. It is the content of a plan file.
 *
 * @param cluster the declared name, which both clusters have in theirs
 * @param roles the roles that the sites had recorded; null if the reachable sites had none
 * @param lostSite the site whose loss the operator must attest; null if there is none
 * @param consumersAtRisk those whose positions a switchover cannot copy, as {@code ACCOUNT/STREAM/CONSUMER}
 * @param defersChanges whether the plan of a site was refused, so that its changes need another plan
 */
public record MirroredPlan(
        @JsonProperty("operation") Operation operation,
        @JsonProperty("cluster") String cluster,
        @JsonProperty("topology") Plan.Source topology,

        @JsonProperty("roles") @Stored(optional = true) @Nullable
        SiteRoles roles,

        @JsonProperty("lost_site") @Stored(optional = true) @Nullable
        SiteName lostSite,

        @JsonProperty("outlooks") @Stored(mayBeEmpty = true) List<StreamOutlook> outlooks,
        @JsonProperty("warnings") @Stored(mayBeEmpty = true) List<String> warnings,
        @JsonProperty("stages") @Stored(mayBeEmpty = true) List<Stage> stages,

        @JsonProperty("consumers_at_risk") @Stored(optional = true)
        List<String> consumersAtRisk,

        @JsonProperty("defers_changes") @Stored(optional = true)
        boolean defersChanges) {

    public MirroredPlan {
        for (Stage stage : stages) {
            if (stage.kind().isSitePlan()
                    ? stage.kind() == Stage.Kind.FENCE && stage.plan() == null
                    : stage.view().roles() == null) {
                throw new IllegalArgumentException("a stage lacks its roles or its plan");
            }
        }
    }

    /** Creates a plan that puts no consumer at risk, and defers nothing. */
    public MirroredPlan(
            Operation operation,
            String cluster,
            Plan.Source topology,
            @Nullable SiteRoles roles,
            @Nullable SiteName lostSite,
            List<StreamOutlook> outlooks,
            List<String> warnings,
            List<Stage> stages) {
        this(
                operation,
                cluster,
                topology,
                roles,
                lostSite,
                outlooks,
                warnings,
                stages,
                List.of(),
                /* defersChanges= */ false);
    }

    /** What a plan is for. */
    public enum Operation {
        /** A deployment, a change or a start of servers. The roles stay. */
        @JsonProperty("change")
        CHANGE,
        @JsonProperty("switchover")
        SWITCHOVER,
        @JsonProperty("failover")
        FAILOVER,
        /** A former primary becomes the standby, and then the primary again if the topology says so. */
        @JsonProperty("failback")
        FAILBACK
    }

    public boolean isEmpty() {
        return stages.isEmpty();
    }

    /** Returns the roles after the last stage; empty if the plan only starts or changes servers. */
    public Optional<SiteRoles> finalRoles() {
        return stages.stream()
                .flatMap(stage -> Stream.ofNullable(stage.view().roles()))
                .max(MirroredState.BY_AGE);
    }

    /** Returns whether both sites have the whole topology afterwards, so that its revision counts as deployed. */
    public boolean deploysTopology() {
        SiteRoles last = isEmpty() ? roles : finalRoles().orElse(null);
        boolean reachesBothSites = last == null ? isEmpty() : !last.isStandbyLost();
        return reachesBothSites
                && lostSite == null
                && !defersChanges
                && stages.stream()
                        .filter(stage -> !stage.view().deniesWrites())
                        .flatMap(stage -> Stream.ofNullable(stage.plan()))
                        .map(Plan::scenario)
                        .allMatch(MirroredPlan::deploysTopology);
    }

    private static boolean deploysTopology(Scenario scenario) {
        return scenario instanceof Scenario.Start start
                ? start.isFirstDeployment()
                : scenario.changesTopology() && !scenario.partial();
    }

    /** Returns the headline. Names are not escaped. */
    public String title() {
        String primary = finalRoles().map(last -> last.primary().text()).orElse("");
        return switch (operation) {
            case CHANGE -> "Change the mirrored clusters to match the topology";
            case SWITCHOVER -> "Switch over to site " + primary;
            case FAILOVER -> "Fail over from site " + lostSite + " to site " + primary;
            case FAILBACK ->
                changesPrimary()
                        ? "Fail back to site " + primary
                        : "Fail back: rejoin the standby, and keep site " + primary + " as the primary";
        };
    }

    private boolean changesPrimary() {
        return roles != null
                && finalRoles().filter(last -> last.epoch() > roles.epoch()).isPresent();
    }

    public List<Stage> irreversibleStages() {
        return stages.stream().filter(Stage::isIrreversible).toList();
    }

    /** Returns the sites and servers whose loss the operator must confirm. */
    public List<SiteName> sitesToAttest() {
        return Stream.concat(
                        Stream.ofNullable(lostSite),
                        stages.stream()
                                .flatMap(stage -> Stream.ofNullable(stage.plan()))
                                .flatMap(plan -> plan.sitesToAttest().stream()))
                .distinct()
                .toList();
    }
}
