package io.stretchc.recovery.plan;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.Topologies;
import io.stretchc.cluster.status.ClusterFixture;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.ServerVersion;
import io.stretchc.recovery.plan.Refusal.Reason;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Plans are refused if a limit of the servers or of an account would reject one of their steps. */
final class StepLimitsTest {
    private static final String CONSUMER_WITH_1000_PENDING = """
            {"durable_name":"dur","ack_policy":"explicit","deliver_policy":"all","max_ack_pending":1000}""";

    private static final String FOO = "replicas: 3, placement: ha1";
    private static final List<ServerName> US_3 = List.of(new ServerName("us_3"));

    private final ClusterFixture world = ClusterFixture.healthy();

    @Test
    void aRestartIsRefusedIfTheDerivedLimitCouldFallBelowTheUsage() {
        useStorage("us_3", 50, 75);

        assertThat(VerifiedPlans.of(world).refusals(restartOf(US_3)))
                .singleElement()
                .satisfies(refusal -> {
                    assertThat(refusal.reason()).isEqualTo(Reason.INSUFFICIENT_STORAGE);
                    assertThat(refusal.problem()).contains("`us_3` needs 50 bytes, and could get 37");
                });
    }

    @Test
    void aRestartIsPlannedWithRoomOrWithADeclaredLimit() {
        useStorage("us_3", 30, 75);
        assertThat(VerifiedPlans.of(world).result(restartOf(US_3))).isInstanceOf(PlanResult.Planned.class);

        useStorage("us_3", 50, 75);
        assertThat(VerifiedPlans.of(withDefaults("limits: { max_file_store: 75 }"), world)
                        .result(restartOf(US_3)))
                .isInstanceOf(PlanResult.Planned.class);
    }

    @Test
    void aDeclaredLimitBelowTheUsageIsRefused() {
        useStorage("us_3", 50, 75);

        assertThat(VerifiedPlans.of(withDefaults("limits: { max_file_store: 40 }"), world)
                        .refusals(restartOf(US_3)))
                .extracting(Refusal::reason)
                .containsExactly(Reason.INSUFFICIENT_STORAGE);
    }

    @Test
    void anUpgradeIsJudgedByTheVersionThatItInstalls() {
        useStorage("us_3", 50, 75);

        assertThat(VerifiedPlans.of(world).refusals(upgradeTo("2.10.29")))
                .extracting(Refusal::reason)
                .containsExactly(Reason.INSUFFICIENT_STORAGE);
        ClusterFixture.TOPOLOGY
                .backbone()
                .servers()
                .forEach(server -> world.server(server.name().text()).version = "2.12.15");
        assertThat(VerifiedPlans.of(world).result(upgradeTo("2.14.11"))).isInstanceOf(PlanResult.Planned.class);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            max_ack_pending: 10   | consumers: [{ name: new, max_ack_pending: 11 }] | consumers: [{ name: new, max_ack_pending: 10 }]
            max_request_batch: 10 | consumers: [{ name: new, max_batch: 11 }]       | consumers: [{ name: new, max_batch: 10 }]
            max_ha_assets: 2      | consumers: [{ name: new }]                      | consumers: [{ name: new, num_replicas: 1 }]
            duplicate_window: 1m  | duplicate_window: 2m                            | duplicate_window: 1m
            """)
    void aLimitOfTheServersRefusesOnlyWhatExceedsIt(String limit, String rejected, String accepted) {
        String topology = withDefaults("extra: { jetstream: { limits: { " + limit + " } } }");

        assertRefusesOnly(topology, Reason.SERVER_LIMIT, rejected, accepted);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            jetstream: { max_consumers: 2 }                      | consumers: [{ name: a }, { name: b }] | consumers: [{ name: a }]
            extra: { jetstream: { max_ack_pending: 10 } }        | consumers: [{ name: a, max_ack_pending: 11 }] | consumers: [{ name: a }]
            extra: { jetstream: { disk_max_stream_bytes: 900 } } | max_bytes: 1000 | max_bytes: 900
            extra: { jetstream: { max_bytes_required: true } }   | max_msgs: 1000  | max_bytes: 900
            """)
    void aLimitOfTheAccountRefusesOnlyWhatExceedsIt(String limit, String rejected, String accepted) {
        assertRefusesOnly(withAccount(limit), Reason.ACCOUNT_LIMIT, rejected, accepted);
    }

    @Test
    void theReservationsOfUndeclaredStreamsCountAgainstTheAccount() {
        var other = new ClusterFixture.Stream("emea_1", "us_1", "us_2");
        other.subjects = List.of("bar.>");
        other.more = ",\"max_bytes\":1000";
        world.with("bar", other).stream("foo").more = ",\"num_replicas\":3";

        assertRefusesOnly(
                withAccount("jetstream: { max_file: 6000 }"),
                Reason.ACCOUNT_LIMIT,
                "max_bytes: 1001",
                "max_bytes: 1000");
    }

    @Test
    void aReservationMustFitOnEveryServerOfTheStream() {
        useStorage("us_1", 50, 1000);

        assertRefusesOnly(Topologies.STRETCH, Reason.SERVER_LIMIT, "max_bytes: 1001", "max_bytes: 1000");
    }

    @Test
    void aMoveIsRefusedIfTooFewServersOfTheNewPlacementHaveRoom() {
        String topology = Topologies.STRETCH.replace("name: ha1, tags: [\"ha:1\"]", "name: ha1, tags: [\"ha:2\"]");
        useStorage("us_3", 0, 50);
        assertThat(VerifiedPlans.of(topology, world).result(restartOf(List.of())))
                .isInstanceOf(PlanResult.Planned.class);

        useStorage("us_3", 0, 49);
        assertThat(VerifiedPlans.of(topology, world).refusals(restartOf(List.of())))
                .extracting(Refusal::reason)
                .containsExactly(Reason.SERVER_LIMIT);
    }

    @Test
    void aRequestMustFitThePayloadLimitOfItsAccount() {
        assertRefusesOnly(
                withAccount("extra: { limits: { max_payload: 1KB } }"),
                Reason.ACCOUNT_LIMIT,
                "description: " + "x".repeat(1024),
                "description: x");
    }

    @Test
    void aServerMustNotRestartWithFewerHaAssetsThanItHas() {
        List<ServerName> holder = List.of(new ServerName("us_1"));

        assertThat(VerifiedPlans.of(withMaxHaAssets(1), world).refusals(restartOf(holder)))
                .extracting(Refusal::reason)
                .containsExactly(Reason.SERVER_LIMIT);
        assertThat(VerifiedPlans.of(withMaxHaAssets(2), world).result(restartOf(holder)))
                .isInstanceOf(PlanResult.Planned.class);
    }

    @Test
    void aConsumerNeedsRoomToBeScaledUp() {
        ClusterFixture.Stream foo = world.stream("foo");
        foo.consumerMembers = List.of("emea_1");
        foo.consumerReplicas = 1;
        foo.consumerConfig = """
                {"durable_name":"dur","ack_policy":"explicit","deliver_policy":"all","num_replicas":1}""";
        String scaledUp = FOO + ", consumers: [{ name: dur, num_replicas: 3 }]";

        assertThat(VerifiedPlans.of(withMaxHaAssets(1).replace(FOO, scaledUp), world)
                        .refusals(restartOf(List.of())))
                .extracting(Refusal::reason)
                .containsExactly(Reason.SERVER_LIMIT);
        assertThat(VerifiedPlans.of(withMaxHaAssets(2).replace(FOO, scaledUp), world)
                        .result(restartOf(List.of())))
                .isInstanceOf(PlanResult.Planned.class);
    }

    @Test
    void aLimitBelowALiveConsumerIsRefusedForAReloadAndForARestart() {
        world.stream("foo").consumerConfig = CONSUMER_WITH_1000_PENDING;
        List<ServerName> holder = List.of(new ServerName("us_1"));

        for (Scenario scenario : List.of(reloadOf(holder), restartOf(holder), upgradeTo("2.10.29"))) {
            assertThat(VerifiedPlans.of(withMaxAckPending(999), world).refusals(scenario))
                    .singleElement()
                    .satisfies(refusal -> assertThat(refusal.reason()).isEqualTo(Reason.ACCOUNT_LIMIT))
                    .satisfies(refusal -> assertThat(refusal.problem()).contains("`APP/foo/dur`", "999"));
            assertThat(VerifiedPlans.of(withMaxAckPending(1000), world).result(scenario))
                    .isInstanceOf(PlanResult.Planned.class);
        }
    }

    @Test
    void oneReloadCanLowerALimitAndTheDeclaredConsumer() {
        world.stream("foo").consumerConfig = CONSUMER_WITH_1000_PENDING;
        String topology =
                withMaxAckPending(200).replace(FOO, FOO + ", consumers: [{ name: dur, max_ack_pending: 200 }]");

        assertThat(VerifiedPlans.of(topology, world).result(reloadOf(List.of(new ServerName("us_1")))))
                .isInstanceOf(PlanResult.Planned.class);
    }

    @Test
    void anAccountMustNotGetLessStorageThanItUses() {
        Scenario reload = reloadOf(List.of(new ServerName("us_1")));

        assertThat(VerifiedPlans.of(withAccount("jetstream: { max_file: 149 }"), world)
                        .refusals(reload))
                .extracting(Refusal::reason)
                .containsExactly(Reason.ACCOUNT_LIMIT);
        assertThat(VerifiedPlans.of(withAccount("jetstream: { max_file: 150 }"), world)
                        .result(reload))
                .isInstanceOf(PlanResult.Planned.class);
    }

    private static String withMaxAckPending(int limit) {
        return withAccount("extra: { jetstream: { max_ack_pending: " + limit + " } }");
    }

    private static Scenario reloadOf(List<ServerName> servers) {
        return new Scenario.Converge(servers, List.of(), List.of(), List.of(), List.of(), List.of(), List.of());
    }

    private static String withMaxHaAssets(int limit) {
        return withDefaults("extra: { jetstream: { limits: { max_ha_assets: " + limit + " } } }");
    }

    private void assertRefusesOnly(String topology, Reason reason, String rejected, String accepted) {
        assertThat(VerifiedPlans.of(topology.replace(FOO, FOO + ", " + rejected), world)
                        .refusals(restartOf(List.of())))
                .extracting(Refusal::reason)
                .containsExactly(reason);
        assertThat(VerifiedPlans.of(topology.replace(FOO, FOO + ", " + accepted), world)
                        .result(restartOf(List.of())))
                .isInstanceOf(PlanResult.Planned.class);
    }

    private void useStorage(String server, long used, long limit) {
        world.server(server).storage = used;
        world.server(server).limit = limit;
    }

    private static String withDefaults(String line) {
        return Topologies.STRETCH.replace("  sync_interval: always\n", "  sync_interval: always\n  " + line + "\n");
    }

    private static String withAccount(String line) {
        return Topologies.STRETCH.replace("  - name: APP\n", "  - name: APP\n    " + line + "\n");
    }

    private static Scenario restartOf(List<ServerName> servers) {
        return new Scenario.Converge(List.of(), servers, List.of(), List.of(), List.of(), List.of(), List.of());
    }

    private static Scenario upgradeTo(String version) {
        return new Scenario.Upgrade(ServerVersion.parse(version).orElseThrow(), /* direct= */ false);
    }
}
