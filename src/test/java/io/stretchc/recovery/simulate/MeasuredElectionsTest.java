package io.stretchc.recovery.simulate;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.language.topology.ServerVersion;
import io.stretchc.release.Technique;
import java.util.LinkedHashMap;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * What real servers did when 3 of the 6 peers of a meta group were lost. The simulator and the planner are each
 * compared with this table, so that an error in one is not hidden by the other.
 */
class MeasuredElectionsTest {
    private static final int MEMBERS = 6;
    private static final int ALIVE = 3;

    /** Whether 1 or 3 arbiters give a leader, how many stand-ins it takes, and whether META.RESCUE gives one. */
    @ParameterizedTest
    @CsvSource({
        // measured
        "2.9.10,  yes, yes, 1, no",
        "2.10.4,  yes, yes, 1, no",
        "2.10.27, yes, yes, 1, no",
        "2.11.17, yes, yes, 1, no",
        "2.12.8,  no,  yes, 3, no",
        "2.12.15, no,  no,  3, no",
        "2.14.0,  no,  yes, 3, no",
        "2.14.5,  no,  no,  3, no",
        "2.15.1,  no,  no,  3, yes",
        // the versions next to a change, by the source of nats-server
        "2.9.0,   yes, yes, 1, no",
        "2.11.99, yes, yes, 1, no",
        "2.12.0,  no,  yes, 3, no",
        "2.12.12, no,  yes, 3, no",
        "2.12.13, no,  yes, 3, no",
        "2.12.14, no,  no,  3, no",
        "2.13.99, no,  no,  3, no",
        "2.14.3,  no,  yes, 3, no",
        "2.14.4,  no,  no,  3, no",
        "2.14.99, no,  no,  3, no",
        "2.15.0,  no,  no,  3, yes",
        "2.15.3,  no,  no,  3, yes"
    })
    void simulatorAndPlannerAgreeWithMeasuredElectionsOfThreeOfSixPeers(
            String version, String arbiter, String arbiters, int standIns, String rescue) {
        ServerVersion v = ServerVersion.parse(version).orElseThrow();
        assertThat(simulatorResults(v)).isEqualTo(expected(arbiter, arbiters, standIns, rescue));
        assertThat(plannerResults(v)).isEqualTo(expected(arbiter, arbiters, standIns, rescue));
    }

    private static Map<String, Object> expected(String arbiter, String arbiters, int standIns, String rescue) {
        return table(arbiter.equals("yes"), arbiters.equals("yes"), standIns, rescue.equals("yes"));
    }

    private static Map<String, Object> table(boolean arbiter, boolean arbiters, int standIns, boolean rescue) {
        var table = new LinkedHashMap<String, Object>();
        table.put("1 arbiter", arbiter);
        table.put("3 arbiters", arbiters);
        table.put("stand-ins", standIns);
        table.put("rescue", rescue);
        return table;
    }

    private static Map<String, Object> simulatorResults(ServerVersion version) {
        Generation generation = Generation.of(version);
        int standIns = 0;
        while (!new ElectionModel(generation, MEMBERS, MEMBERS, 0, ALIVE, standIns, 0).canElectLeader()) {
            standIns++;
        }
        return table(
                new ElectionModel(generation, MEMBERS, MEMBERS, 0, ALIVE, 0, 1).canElectLeader(),
                new ElectionModel(generation, MEMBERS, MEMBERS, 0, ALIVE, 0, 3).canElectLeader(),
                standIns,
                generation == Generation.RESCUE);
    }

    private static Map<String, Object> plannerResults(ServerVersion version) {
        return table(
                Technique.ARBITER.worksOn(version) && Technique.ARBITER.serversNeeded(version, MEMBERS, ALIVE) == 1,
                Technique.NEW_SERVERS.worksOn(version)
                        && Technique.NEW_SERVERS.serversNeeded(version, MEMBERS, ALIVE) == 3,
                Technique.STAND_INS.serversNeeded(version, MEMBERS, ALIVE),
                Technique.RESCUE.worksOn(version));
    }
}
