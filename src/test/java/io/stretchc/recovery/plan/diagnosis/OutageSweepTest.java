package io.stretchc.recovery.plan.diagnosis;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.Topologies;
import io.stretchc.language.diag.Severity;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.ServerVersion;
import io.stretchc.recovery.plan.diagnosis.Outage.Sequel;
import io.stretchc.recovery.plan.diagnosis.OutageDesign.Ownership;
import io.stretchc.recovery.plan.diagnosis.OutageDesign.StreamDesign;
import io.stretchc.recovery.simulate.UnsafePlanException;
import io.stretchc.release.Technique;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * {@code plan} always has an answer: an {@link OutageOperator} gets every drawn cluster through its outage and back.
 * {@code -Dsimulation.seed=N} runs one seed of the sample.
 */
@Tag("slow")
class OutageSweepTest {
    private static final int SAMPLED_SEEDS = 40;
    private static final int SLOW_SEEDS = 500;
    private static final int DRAWS_PER_COMBINATION = 2;

    @Test
    void sampledOutagesEndWithAFailback() {
        Long seed = Long.getLong("simulation.seed");
        runSeeds(seed == null ? LongStream.range(0, SAMPLED_SEEDS) : LongStream.of(seed));
    }

    @Test
    @Tag("exhaustive")
    void moreOutagesEndWithAFailbackAndUseEveryTechnique() {
        assertThat(runSeeds(LongStream.range(SAMPLED_SEEDS, SLOW_SEEDS)))
                .containsAll(
                        Stream.of(Technique.values()).map(Technique::toString).toList())
                .contains("recover", "replace", "restore", "readmit", "SURVIVORS_MISSING", "STANDBYS_MISSING")
                .contains("MEMBERS_UNCLEAR", "unlisted");
    }

    @Test
    void theDrawnTopologiesAreValid() {
        LongStream.range(0, SAMPLED_SEEDS)
                .mapToObj(OutageSweepTest::draw)
                .forEach(outage -> assertThat(Topologies.check(outage.design().text(Map.of())))
                        .noneMatch(diagnostic -> diagnostic.severity() == Severity.ERROR));
    }

    static List<ServerVersion> versions() {
        return Outage.versions();
    }

    @Tag("exhaustive")
    @ParameterizedTest
    @MethodSource("versions")
    void everyLayoutAndSequelEndsWithAFailback(ServerVersion version) {
        var random = new Random(version.toString().hashCode());
        for (List<Integer> sizes : Outage.layouts()) {
            for (Sequel sequel : Outage.sequelsOf(sizes)) {
                for (int draw = 0; draw < DRAWS_PER_COMBINATION; draw++) {
                    run(Outage.draw(sizes, version, sequel, random), "draw " + draw);
                }
            }
        }
    }

    /** Each of these once had no plan, an unsafe one, or advice that failed or discarded messages. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            # sizes | version | lost | sequel      | ownership           | peers           | placement
            1 1 1   | 2.12.15 | a    | NONE        | WITHOUT_CREDENTIALS | a_1 b_1 c_1     | ''
            2 2 1   | 2.10.27 | a    | SERVER_LOST | WITHOUT_CREDENTIALS | a_1 b_1 c_1     | a_1 b_1 c_1
            1 1 1   | 2.10.27 | a    | SITE_LOST   | DECLARED            | a_1 b_1 c_1     | ''
            1 1 1   | 2.12.15 | a    | SITE_LOST   | WITHOUT_CREDENTIALS | a_1 b_1 c_1     | a_1 b_1 c_1
            1 1 1   | 2.15.4  | a    | SITE_LOST   | WITHOUT_CREDENTIALS | a_1 b_1 c_1     | ''
            1 1     | 2.14.11 | a    | NONE        | DECLARED            | a_1 b_1         | ''
            3 2     | 2.10.27 | a    | SERVER_LOST | DECLARED            | a_1 b_1 b_2     | ''
            1 3     | 2.11.17 | a    | SERVER_LOST | WITHOUT_CREDENTIALS | b_2 a_1 b_3 b_1 | ''
            1 3     | 2.10.27 | a    | SERVER_DOWN | WITHOUT_CREDENTIALS | b_1 a_1         | b_1 a_1
            1 2 3   | 2.10.27 | a    | SERVER_DOWN | WITHOUT_CREDENTIALS | b_1             | ''
            1 2 2   | 2.12.15 | a    | SERVER_DOWN | DECLARED            | b_1 a_1         | ''
            2 2 3   | 2.12.15 | a    | SERVER_DOWN | WITH_CREDENTIALS    | b_1 a_1 a_2     | ''
            2 2 3   | 2.15.4  | a    | SERVER_DOWN | WITHOUT_CREDENTIALS | b_1 c_1 a_2 b_2 | ''
            1 3 3   | 2.11.17 | a    | SITE_LOST   | WITHOUT_CREDENTIALS | a_1 c_1 b_1 b_3 | ''
            1 2 1   | 2.12.15 | a    | SITE_LOST   | DECLARED            | c_1             | ''
            3 1 1   | 2.14.11 | a    | SERVER_LOST | WITHOUT_CREDENTIALS | b_1 c_1 a_3     | b_1 c_1 a_3
            3 2 1   | 2.14.11 | a    | SERVER_LOST | WITH_CREDENTIALS    | a_1 b_1         | a_1 b_1 c_1
            2 2     | 2.12.15 | a    | SERVER_LOST | WITHOUT_CREDENTIALS | b_1 a_1         | b_1 a_1
            1 1 3   | 2.15.4  | a    | SERVER_LOST | WITHOUT_CREDENTIALS | c_2 c_1 a_1 c_3 | c_2 c_1 a_1 c_3
            1 3 2   | 2.15.4  | a    | SERVER_DOWN | DECLARED            | a_1 b_2 b_3 b_1 c_1 | ''
            4       | 2.12.15 | a_1 a_2 | SERVER_LOST | WITHOUT_CREDENTIALS | a_3 a_1 a_4  | a_3 a_1 a_4
            3 1 1   | 2.14.11 | a    | SERVER_LOST | DECLARED            | a_2 b_1 a_1     | a_2 b_1 a_1 a_3
            4       | 2.12.15 | a_1 a_2 | SERVER_LOST | WITHOUT_CREDENTIALS | a_4 a_1      | a_4 a_1 a_3 a_2
            3       | 2.14.11 | a_1  | SERVER_LOST | DECLARED            | a_2 a_3 a_1     | a_2 a_3 a_1
            5       | 2.14.11 | a_1 a_2 a_3 | SERVER_LOST | DECLARED     | a_4             | ''
            1 2 1   | 2.9.10  | a    | SITE_LOST   | WITHOUT_CREDENTIALS | b_1 b_2         | a_1 b_1 b_2 c_1
            3 1 1   | 2.12.8  | a    | NONE        | WITHOUT_CREDENTIALS | a_3 a_2         | a_3 a_2 c_1
            1 3     | 2.12.15 | a    | SERVER_DOWN | WITH_CREDENTIALS    | a_1 b_1         | ''
            2 3     | 2.10.27 | a    | SERVER_DOWN | WITH_CREDENTIALS    | a_1 a_2 b_1     | ''
            2 1     | 2.15.4  | a    | NONE        | DECLARED            | a_2 a_1         | a_2 a_1 b_1
            2 1     | 2.10.27 | a    | NONE        | WITH_CREDENTIALS    | a_2 a_1         | ''
            """)
    void aKnownOutageEndsWithAFailback(
            String sizes,
            String version,
            String lost,
            Sequel sequel,
            Ownership ownership,
            String peers,
            String placement) {
        var stream = new StreamDesign("s1", ownership, servers(peers), servers(placement));
        for (int replacements = 0; replacements <= 1; replacements++) {
            var design = new OutageDesign(
                    words(sizes).map(Integer::valueOf).toList(),
                    ServerVersion.parse(version).orElseThrow(),
                    replacements,
                    List.of(stream));
            boolean repeatsFirstLoss = replacements == 1;
            run(new Outage(design, null, words(lost).toList(), sequel, repeatsFirstLoss), "known");
        }
    }

    private static Stream<String> words(String text) {
        return Pattern.compile(" ").splitAsStream(text).filter(word -> !word.isEmpty());
    }

    private static List<ServerName> servers(String names) {
        return words(names).map(ServerName::new).toList();
    }

    /** Scrambles the seed, because the first draws from consecutive seeds would be alike. */
    private static Outage draw(long seed) {
        return Outage.draw(new Random(new SplittableRandom(seed).nextLong()));
    }

    /** Returns the events of all runs. */
    private static Set<String> runSeeds(LongStream seeds) {
        return seeds.mapToObj(seed -> run(draw(seed), "seed " + seed))
                .flatMap(Set::stream)
                .collect(Collectors.toSet());
    }

    private static Set<String> run(Outage outage, String label) {
        var operator = new OutageOperator(outage);
        try {
            operator.run();
        } catch (AssertionError | UnsafePlanException e) {
            throw new AssertionError(label + ": " + outage + "\n" + String.join("\n", operator.transcript()), e);
        }
        return operator.events();
    }
}
