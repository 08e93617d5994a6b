package io.stretchc.recovery.mirroring.planning;

import static io.stretchc.recovery.mirroring.simulate.ModelSites.EAST;
import static io.stretchc.recovery.mirroring.simulate.ModelSites.ORDERS;
import static io.stretchc.recovery.mirroring.simulate.ModelSites.WEST;
import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.language.diag.StretchcException;
import io.stretchc.language.topology.SiteName;
import io.stretchc.recovery.mirroring.MirroredPlanResult;
import io.stretchc.recovery.mirroring.ModelOperator;
import io.stretchc.recovery.mirroring.Situation;
import io.stretchc.recovery.plan.context.Lists;
import io.stretchc.recovery.stages.StagedPlan;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Which stages the planner chooses in each state, and when it refuses. */
class MirroredPlannerTest {
    private static final String MIRRORING_WEST = "create-mirrors-west await-mirrors-west copy-consumers-west";
    private static final String MIRRORING_EAST = "create-mirrors-east await-mirrors-east copy-consumers-east";
    private static final String TAKEOVER_WEST =
            "record-roles-west promote-west register-ids-west open-west move-clients-west";
    private static final String REJOIN_EAST =
            "park-east record-roles-east record-roles-west move-clients-west save-unmirrored-east demote-east ";
    private static final String SWITCHOVER = "park-east await-mirrors-west copy-consumers-west record-roles-east "
            + TAKEOVER_WEST + " demote-east " + MIRRORING_EAST;
    private static final String FAILOVER = "FAILOVER check-link-west check-stopped-east " + TAKEOVER_WEST;

    private interface Change {
        void make(ModelOperator operator) throws StretchcException;
    }

    /**
     * A row of the table.
     *
     * @param lost the value of {@code --lost}
     * @param expected the operation and the stages, or the reason of the refusal
     */
    private record Row(
            String name,
            Situation start,
            Change change,
            @Nullable SiteName lost,
            String expected) {
        @Override
        public String toString() {
            return name;
        }
    }

    private static Row row(Situation start, String expected) {
        return new Row(start.name(), start, operator -> {}, start.isFailover() ? EAST : null, expected);
    }

    /** Creates a row that starts with settled sites. */
    private static Row row(String name, Change change, @Nullable SiteName lost, String expected) {
        return new Row(
                name,
                Situation.CHANGE,
                operator -> {
                    operator.entries = ModelOperator.ENTRIES;
                    change.make(operator);
                },
                lost,
                expected);
    }

    static Stream<Row> operations() {
        return Stream.of(
                row(Situation.DEPLOYMENT, "CHANGE change-site-west change-site-east " + MIRRORING_WEST),
                row(Situation.CHANGE, "CHANGE change-site-west change-site-east " + MIRRORING_WEST),
                row(Situation.SWITCHOVER, "SWITCHOVER await-mirrors-west copy-consumers-west " + SWITCHOVER),
                row(Situation.FAILOVER, FAILOVER),
                row(
                        Situation.FAILOVER_WITH_FENCING,
                        "FAILOVER check-link-west fence-east check-stopped-east " + TAKEOVER_WEST),
                row(Situation.FAILBACK, "FAILBACK " + REJOIN_EAST + MIRRORING_EAST),
                row(
                        Situation.FAILBACK_OF_FENCED_SITE,
                        "FAILBACK change-site-east " + REJOIN_EAST + "change-site-east " + MIRRORING_EAST),
                row(
                        Situation.FAILBACK_AND_SWITCHOVER,
                        "FAILBACK " + REJOIN_EAST + MIRRORING_EAST
                                + " park-west await-mirrors-east copy-consumers-east record-roles-west record-roles-east promote-east"
                                + " register-ids-east open-east move-clients-east demote-west " + MIRRORING_WEST));
    }

    static Stream<Row> withBothSites() {
        return Stream.of(
                row("nothing has changed", operator -> {}, null, "CHANGE"),
                row(
                        "a mirror was deleted",
                        operator -> operator.sites.stored(WEST).remove(ORDERS),
                        null,
                        "CHANGE " + MIRRORING_WEST),
                row(
                        "an origin was deleted",
                        operator -> operator.sites.stored(EAST).remove(ORDERS),
                        null,
                        "PRECONDITION_UNMET"),
                row(
                        "an origin lost messages",
                        operator -> operator.sites.rollBack(EAST, ORDERS, 2),
                        null,
                        "PRECONDITION_UNMET"),
                row(
                        "an origin reused sequences",
                        operator -> {
                            operator.sites.rollBack(EAST, ORDERS, 2);
                            operator.sites.publish(EAST, ORDERS, 2);
                        },
                        null,
                        "PRECONDITION_UNMET"),
                row(
                        "switchover without the link",
                        operator -> {
                            operator.sites.isLinkCut = true;
                            operator.changePrimary();
                        },
                        null,
                        "PARTITIONED"),
                row(
                        "the records were deleted, and the file names the standby",
                        operator -> {
                            operator.sites
                                    .running()
                                    .values()
                                    .forEach(streams -> streams.keySet()
                                            .removeIf(id -> id.name().startsWith("KV_stretchc")));
                            operator.changePrimary();
                        },
                        null,
                        "PRECONDITION_UNMET"),
                row(
                        "no streams are left to switch over",
                        operator -> {
                            operator.entries = List.of();
                            operator.changePrimary();
                        },
                        null,
                        "CHANGE"),
                row(
                        "a switchover was interrupted before its decision, and is given up",
                        operator -> {
                            operator.changePrimary();
                            operator.interrupt(operator.plan(), step -> step.startsWith("east"));
                            operator.changePrimary();
                        },
                        null,
                        "CHANGE park-west record-roles-west record-roles-east open-east move-clients-east "
                                + MIRRORING_WEST),
                row(
                        "an opted-out stream mirrors another domain",
                        operator -> {
                            operator.entries = Lists.concat(
                                    ModelOperator.ENTRIES,
                                    List.of(
                                            "{ name: FEED, account: APP, mirror: { name: FEED, domain: hub }, mirroring: false }"));
                            operator.apply(operator.plan());
                        },
                        null,
                        "CHANGE"));
    }

    static Stream<Row> withoutASite() {
        return Stream.of(
                row("the primary is down", operator -> operator.sites.lose(EAST), null, "SITE_UNREACHABLE"),
                row("the standby is down", operator -> operator.sites.lose(WEST), null, "SITE_UNREACHABLE"),
                row("the standby is lost", operator -> operator.sites.lose(WEST), WEST, "CHANGE"),
                row("the lost primary runs", operator -> {}, EAST, "LOST_SERVER_RUNNING"),
                row(
                        "both are down",
                        operator -> List.of(EAST, WEST).forEach(operator.sites::lose),
                        EAST,
                        "SITE_UNREACHABLE"),
                row(
                        "both are stopped",
                        operator -> List.of(EAST, WEST).forEach(site -> stop(operator, site)),
                        null,
                        "CHANGE change-site-east change-site-west"),
                row(
                        "the primary is stopped",
                        operator -> stop(operator, EAST),
                        null,
                        "CHANGE change-site-east change-site-east"),
                row(
                        "no streams, and a site is lost",
                        operator -> {
                            operator.entries = List.of();
                            operator.sites.lose(EAST);
                        },
                        EAST,
                        "CHANGE"),
                new Row(
                        "an outdated file after a failover",
                        Situation.FAILOVER,
                        operator -> operator.apply(operator.planWithout(EAST)),
                        null,
                        "CHANGE"),
                new Row(
                        "an interrupted failover",
                        Situation.FAILOVER,
                        operator -> operator.interrupt(operator.planWithout(EAST), 3),
                        null,
                        "UNFINISHED"),
                new Row(
                        "the rest of a failover",
                        Situation.FAILOVER,
                        operator -> operator.interrupt(operator.planWithout(EAST), 3),
                        EAST,
                        FAILOVER),
                new Row(
                        "the new primary is declared lost, but runs",
                        Situation.FAILBACK,
                        operator -> {},
                        WEST,
                        "LOST_SERVER_RUNNING"),
                new Row(
                        "the same, to start the fenced site",
                        Situation.FAILBACK_OF_FENCED_SITE,
                        operator -> {},
                        WEST,
                        "LOST_SERVER_RUNNING"));
    }

    private static void stop(ModelOperator operator, SiteName site) {
        operator.sites.managed.add(site);
        operator.sites.lose(site);
    }

    @ParameterizedTest
    @MethodSource({"operations", "withBothSites", "withoutASite"})
    void decides(Row row) throws StretchcException {
        ModelOperator operator = row.start().arrange();
        row.change().make(operator);
        SiteName lost = row.lost();

        assertThat(summarize(lost == null ? operator.tryPlan() : operator.tryPlanWithout(lost)))
                .isEqualTo(row.expected());
    }

    @Test
    void restartsWaitForTheFailback() throws StretchcException {
        ModelOperator operator = Situation.FAILBACK.arrange();

        assertThat(summarize(MirroredPlanner.planSites(operator.input(List.of(EAST, WEST)))))
                .isEqualTo("UNFINISHED");
    }

    @Test
    void topologyWithoutStreamsOnlyDeploysTheServers() throws StretchcException {
        var operator = new ModelOperator();
        operator.entries = List.of();

        assertThat(summarize(operator.tryPlan())).isEqualTo("CHANGE change-site-west change-site-east");
        operator.settle();
        assertThat(summarize(MirroredPlanner.planSites(operator.input(List.of(EAST, WEST)))))
                .isEqualTo("CHANGE");
    }

    private static String summarize(MirroredPlanResult result) {
        if (result instanceof MirroredPlanResult.Refused refused) {
            return refused.reasons().get(0).reason().name();
        }
        StagedPlan plan = ((MirroredPlanResult.Planned) result).plan();
        return Stream.concat(
                        Stream.of(plan.operation().name()),
                        plan.stages().stream().map(stage -> stage.kind().idPrefix() + "-" + stage.site()))
                .collect(Collectors.joining(" "));
    }
}
