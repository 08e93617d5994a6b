package io.stretchc.cluster.status.assessment;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.stretchc.Topologies;
import io.stretchc.application.session.ExitCode;
import io.stretchc.cli.Invocation;
import io.stretchc.cluster.status.ClusterFixture;
import io.stretchc.cluster.status.Instruction.Stretchc;
import io.stretchc.cluster.status.Invariant;
import io.stretchc.platform.json.JsonText;
import io.stretchc.recovery.plan.LostSite;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Runs each stretchc command that {@code status} or a refused {@code plan} suggests for a damaged cluster, on the snapshot of that cluster. */
@Tag("slow")
final class SuggestedCommandsRunTest {
    private static final String[] US = {"us_1", "us_2", "us_3"};

    /** IV204 has a test of its own. The others need files, another topology, two clusters, hosts, Raft groups or a baseline. */
    private static final EnumSet<Invariant> EXCLUDED = EnumSet.of(
            Invariant.IV204,
            Invariant.IV108,
            Invariant.IV213,
            Invariant.IV501,
            Invariant.IV502,
            Invariant.IV503,
            Invariant.IV504,
            Invariant.IV505,
            Invariant.IV301,
            Invariant.IV302,
            Invariant.IV303,
            Invariant.IV404,
            Invariant.IV411,
            Invariant.IV408);

    /** The options of plans that an operator may ask for, whether or not they suit the state. */
    private static final List<String> REQUESTS = List.of(
            "",
            "--lost us",
            "--lost us_2",
            "--unavailable us",
            "--unavailable us_2",
            "--drain us",
            "--drain emea_1",
            "--restart",
            "--rebalance",
            "--rebuild us",
            "--rebuild us --same-names",
            "--rejoin us_2",
            "--remove-stale-peers",
            "--upgrade-to 2.12.15");

    private record State(String name, String topology, ClusterFixture world) {
        @Override
        public String toString() {
            return name;
        }
    }

    private final SnapshotCommands cli;

    SuggestedCommandsRunTest(@TempDir Path directory) {
        cli = new SnapshotCommands(directory);
    }

    static List<State> damagedStates() {
        var states = new ArrayList<State>();
        for (Invariant invariant : EnumSet.complementOf(EXCLUDED)) {
            List<Consumer<ClusterFixture>> defects = StatusAgreesWithVerifyTest.defectsOf(invariant);
            for (int i = 0; i < defects.size(); i++) {
                ClusterFixture world = ClusterFixture.healthy();
                defects.get(i).accept(world);
                states.add(stretch(invariant + " defect " + (i + 1), world));
            }
        }
        for (String version : List.of("2.10.27", "2.12.15", "2.15.3")) {
            String topology = LostSite.TEXT.replace("2.10.27", version);
            states.add(new State("lost site on " + version, topology, LostSite.of(version)));
            states.add(new State("losses in both sites on " + version, topology, LostSite.scattered(version)));
        }
        states.add(stretch("lost replica", ClusterFixture.healthy().killed("us_2")));
        states.add(stretch("lost stream quorum", ClusterFixture.healthy().killed("us_1", "us_2")));
        states.add(stretch(
                "running replacement", ClusterFixture.healthy().killed("us_2").joined("us_2.1")));
        states.add(stretch(
                "partitioned site", ClusterFixture.healthy().partitioned(US).leaderless()));
        states.add(stretch("two meta leaders", ClusterFixture.healthy().claimedBy("emea_1", "us_1")));
        states.add(stretch("incomplete observation", ClusterFixture.healthy().withoutJszReply("us_1")));
        states.add(stretch("unfinished failover", withoutUs(ClusterFixture.healthy())));
        states.add(failedOver());
        return states;
    }

    private static State failedOver() {
        var foo = new ClusterFixture.Stream("emea_1", "emea_2", "emea_3");
        return stretch("failed over", withoutUs(ClusterFixture.healthy().with("foo", foo)));
    }

    private static State stretch(String name, ClusterFixture world) {
        return new State(name, Topologies.STRETCH, world);
    }

    private static ClusterFixture withoutUs(ClusterFixture world) {
        return world.killed(US).withMetaMembers(3, "emea_1", "emea_2", "emea_3");
    }

    @ParameterizedTest
    @MethodSource("damagedStates")
    void suggestedCommandSucceedsAndWritesItsPlan(State state) throws IOException {
        commandsSuggestedFor(state).forEach(cli::assertSucceeds);
    }

    @ParameterizedTest
    @MethodSource("damagedStates")
    @Tag("exhaustive")
    void commandInARefusalSucceeds(State state) throws IOException {
        // Without this stand-in, the failover from losses in both sites rightly asks for it next.
        write(new State(state.name(), LostSite.withStandInForEmea1(state.topology()), state.world()));

        for (String request : REQUESTS) {
            commandsInRefusalOf(request).forEach(cli::assertSucceeds);
        }
    }

    @Test
    void refusedRebuildOfAPartlyRunningSiteSuggestsLosingOnlyItsUnreachableServer() throws IOException {
        write(stretch("lost server", ClusterFixture.healthy().killed("us_3")));

        assertThat(commandsInRefusalOf("--rebuild us"))
                .contains(Stretchc.plan("--lost", "us_3"))
                .allSatisfy(cli::assertSucceeds);
    }

    @Test
    void refusedRebuildSuggestsNoTemporaryFailoverOnAVersionWithoutOne() throws IOException {
        write(new State("lost site", LostSite.TEXT.replace("2.10.27", "2.12.15"), LostSite.of("2.12.15")));

        assertThat(commandsInRefusalOf("--rebuild us")).containsExactly(Stretchc.plan("--lost", "us"));
    }

    @Test
    void failbackIsPlannedForAStreamOnServersThatLackItsTags() throws IOException {
        write(failedOver());

        cli.assertSucceeds(Stretchc.plan().withOutputFile("plan.yaml"));
    }

    @Test
    void bothAnswersToALostSiteAreAmongTheCommands() throws IOException {
        assertThat(commandsSuggestedFor(
                        stretch("lost site", ClusterFixture.healthy().killed(US).leaderless())))
                .containsExactly(
                        Stretchc.plan("--unavailable", "us").withOutputFile("plan.yaml"),
                        Stretchc.plan("--lost", "us").withOutputFile("recover-us.yaml"));
    }

    /** The remedy of IV204 suggests a plan only for a stream without a quorum. With one, it says to wait. */
    @Test
    void planInTheRemedyForAMissingLeaderIsRefusedIfTheStreamHasAQuorum() throws IOException {
        ClusterFixture world = ClusterFixture.healthy();
        world.stream("foo").leader = null;

        assertThat(commandsSuggestedFor(stretch("election", world))).containsExactly(Stretchc.plan());
        assertThat(cli.run(Stretchc.plan()).exit()).isEqualTo(ExitCode.REFUSED.number());
    }

    private void write(State state) throws IOException {
        cli.write(state.topology(), state.world().snapshot());
    }

    /** Returns the commands that {@code plan} suggests if it refuses these options; none if it makes a plan. */
    private List<Stretchc> commandsInRefusalOf(String options) {
        Invocation result = cli.run(options.isEmpty() ? Stretchc.plan() : Stretchc.plan(options.split(" ")));

        assertThat(result.exit()).as("plan %s: %s", options, result.err()).isNotEqualTo(ExitCode.BUG.number());
        return result.exit() == 0 ? List.of() : cli.commandsIn(result.err());
    }

    /** Writes the files of the state, and returns the commands in the next steps of its status. */
    private Set<Stretchc> commandsSuggestedFor(State state) throws IOException {
        write(state);
        Invocation status = cli.run(Stretchc.status("--format", "json"));
        assertThat(status.exit()).as(status.err()).isZero();
        JsonNode steps = JsonText.parse(status.out()).path("next");
        assertThat(steps).isNotEmpty();

        var commands = new LinkedHashSet<Stretchc>();
        for (JsonNode step : steps) {
            commands.addAll(cli.commandsIn(step.path("text").asText()));
            commands.addAll(cli.commandsIn("`" + step.path("command").asText() + "`"));
        }
        return commands;
    }
}
