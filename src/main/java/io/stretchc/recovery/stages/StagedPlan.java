package io.stretchc.recovery.stages;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.stretchc.compiler.mirroring.SiteRoles;
import io.stretchc.language.topology.SiteName;
import io.stretchc.platform.json.Stored;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.plan.LeftOut;
import io.stretchc.recovery.plan.Plan;
import io.stretchc.recovery.plan.Scenario;
import io.stretchc.recovery.stages.replace.StreamReplacement;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The ordered stages of an operation, under one approval. It is the content of a plan file. Mirrored clusters always have
 * such a plan, and one cluster if a single {@link Plan} cannot do all the work.
 *
 * @param cluster the declared name, which both mirrored clusters have in theirs
 * @param roles the roles that the sites had recorded; null if the reachable sites had none
 * @param lostSite the site whose loss the operator must attest; null if there is none
 * @param consumersAtRisk those whose positions a switchover cannot copy, as {@code ACCOUNT/STREAM/CONSUMER}
 * @param defersChanges whether the plan of a site was refused, so that its changes need another plan; for one
 *     cluster, whether the operator has asked only for an upgrade
 * @param leftOut what the stages of one cluster cannot do; null if they do everything
 */
public record StagedPlan(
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
        boolean defersChanges,

        @JsonProperty("left_out") @Stored(optional = true) @Nullable
        LeftOut leftOut) {

    public StagedPlan {
        for (Stage stage : stages) {
            if (!isComplete(stage, operation)) {
                throw new IllegalArgumentException("a stage lacks its roles or its plan");
            }
        }
    }

    private static boolean isComplete(Stage stage, Operation operation) {
        if (operation == Operation.CONVERGE) {
            Stage.Kind kind = stage.replacement() == null ? Stage.Kind.CHANGE_CLUSTER : Stage.Kind.REPLACE_STREAM;
            return stage.kind() == kind && stage.siteView() == null;
        }
        if (stage.siteView() == null
                || stage.kind() == Stage.Kind.CHANGE_CLUSTER
                || stage.kind() == Stage.Kind.REPLACE_STREAM) {
            return false;
        }
        return stage.kind().appliesPlan()
                ? stage.kind() != Stage.Kind.FENCE || stage.plan() != null
                : stage.findRoles().isPresent();
    }

    /** Creates the plan for one cluster. */
    public static StagedPlan ofCluster(
            String cluster, Plan.Source topology, List<Stage> stages, boolean onlyUpgrades, @Nullable LeftOut leftOut) {
        return new StagedPlan(
                Operation.CONVERGE,
                cluster,
                new Plan.Source(topology.file(), topology.hash(), topology.laterNames()),
                /* roles= */ null,
                /* lostSite= */ null,
                List.of(),
                List.of(),
                stages,
                List.of(),
                /* defersChanges= */ onlyUpgrades,
                leftOut);
    }

    /** Creates a plan that puts no consumer at risk, and defers nothing. */
    public StagedPlan(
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
                /* defersChanges= */ false,
                /* leftOut= */ null);
    }

    /** What a plan is for. */
    public enum Operation {
        /** Everything that one cluster needs to match its topology. All other operations are for mirrored clusters. */
        @JsonProperty("converge")
        CONVERGE,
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

    public boolean isMirrored() {
        return operation != Operation.CONVERGE;
    }

    /** Returns the plans that the stages contain. */
    public List<Plan> plans() {
        return stages.stream().flatMap(stage -> Stream.ofNullable(stage.plan())).toList();
    }

    public List<StreamReplacement> replacements() {
        return stages.stream()
                .flatMap(stage -> Stream.ofNullable(stage.replacement()))
                .toList();
    }

    /** Returns the number and the title of a stage, for the output of a run. */
    public String labelOf(Stage stage) {
        return "Stage " + (stages.indexOf(stage) + 1) + "/" + stages.size() + ": "
                + Messages.escapeControls(stage.title());
    }

    /** Returns what the topology may still need afterwards. */
    public Optional<LeftOut> findLeftOut() {
        return isMirrored() && !isEmpty() && !deploysTopology()
                ? Optional.of(LeftOut.ANY_EDITS)
                : Optional.ofNullable(leftOut);
    }

    public boolean isEmpty() {
        return stages.isEmpty();
    }

    /** Returns the roles after the last stage; empty if the plan only starts or changes servers. */
    public Optional<SiteRoles> finalRoles() {
        return stages.stream().flatMap(stage -> stage.findRoles().stream()).max(SiteRoles.BY_AGE);
    }

    /** Returns whether all sites have the whole topology afterwards, so that its revision counts as deployed. */
    public boolean deploysTopology() {
        if (!isMirrored()) {
            return leftOut == null && !onlyUpgrades();
        }
        SiteRoles last = isEmpty() ? roles : finalRoles().orElse(null);
        boolean reachesBothSites = last == null ? isEmpty() : !last.isStandbyLost();
        return reachesBothSites
                && lostSite == null
                && !defersChanges
                && stages.stream()
                        .filter(stage -> !stage.view().deniesWrites() && stage.plan() != null)
                        .collect(Collectors.groupingBy(Stage::site))
                        .values()
                        .stream()
                        .allMatch(StagedPlan::deploysTopology);
    }

    /** Returns whether the plan has only an upgrade, with what must precede and follow it. */
    public boolean onlyUpgrades() {
        return !isMirrored()
                && defersChanges
                && plans().stream().anyMatch(plan -> plan.scenario() instanceof Scenario.Upgrade);
    }

    /** Returns the upgrade of a plan that has one. */
    public Plan upgrade() {
        return plans().stream()
                .filter(plan -> plan.scenario() instanceof Scenario.Upgrade)
                .findFirst()
                .orElseThrow();
    }

    private static boolean deploysTopology(List<Stage> ofSite) {
        return ofSite.stream()
                .flatMap(stage -> Stream.ofNullable(stage.plan()))
                .anyMatch(plan -> deploysTopology(plan.scenario()));
    }

    /** Returns whether the next stage continues the work of this one, in the same cluster. */
    public boolean isContinued(Stage stage) {
        int next = stages.indexOf(stage) + 1;
        return next < stages.size() && stages.get(next).isForecast();
    }

    private static boolean deploysTopology(Scenario scenario) {
        return scenario instanceof Scenario.Start start ? start.isFirstDeployment() : scenario.changesEntireTopology();
    }

    /** Returns the headline. Names are not escaped. */
    public String title() {
        String primary = finalRoles().map(last -> last.primary().text()).orElse("");
        return switch (operation) {
            case CONVERGE ->
                (onlyUpgrades() ? upgrade().title() : "Apply the topology to the cluster") + ", in " + stages.size()
                        + " stages";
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
                        Stream.ofNullable(lostSite), plans().stream().flatMap(plan -> plan.sitesToAttest().stream()))
                .distinct()
                .toList();
    }
}
