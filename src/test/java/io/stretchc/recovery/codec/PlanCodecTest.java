package io.stretchc.recovery.codec;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.stretchc.JsonOutput;
import io.stretchc.cluster.status.ClusterFixture;
import io.stretchc.golden.GoldenFile;
import io.stretchc.language.topology.SiteName;
import io.stretchc.recovery.codec.InvalidPlanException.Defect;
import io.stretchc.recovery.codec.PlanCodec.Reading;
import io.stretchc.recovery.plan.LostSite;
import io.stretchc.recovery.plan.Plan;
import io.stretchc.recovery.plan.Scenario;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PlanCodecTest {
    private static final int LIMIT = 1024 * 1024;

    private final PlanCodec codec = new PlanCodec();

    @ParameterizedTest
    @ValueSource(strings = {"2.9.10", "2.10.27", "2.12.8", "2.12.15", "2.15.1"})
    void planSurvivesARoundTrip(String version) throws IOException {
        Plan plan = LostSite.recover(version);

        assertThat(read(codec.yaml(plan))).isEqualTo(new Reading.Good(plan, codec.id(plan)));
        assertThat(codec.yaml(plan)).isEqualTo(codec.yaml(LostSite.recover(version)));
    }

    @Test
    void namesThatLookLikeYamlSurviveARoundTrip() throws IOException {
        for (String odd : new String[] {"no", "1.5", "- a: b", "#x", "\"'\\", "é😀", "a: b", "~", "*x", "$(id)`id`"}) {
            ClusterFixture world = LostSite.of("2.10.27");
            world.with(odd, new ClusterFixture.Stream("emea_1", "us_1", "us_2"));
            world.stream(odd).leader = null;
            world.stream(odd).messages.remove("us_1");
            world.stream(odd).messages.remove("us_2");
            Plan plan = LostSite.planned(
                    LostSite.result(world, LostSite.RICH, new Scenario.Recover(new SiteName("us")), null));

            assertThat(read(codec.yaml(plan))).as(odd).isEqualTo(new Reading.Good(plan, codec.id(plan)));
        }
    }

    @Test
    void editedPlanIsRefused() throws IOException {
        String yaml = codec.yaml(LostSite.recover("2.10.27"));

        assertThat(defect(yaml.replace("within_seconds: 30", "within_seconds: 31")))
                .isEqualTo(Defect.EDITED);
        assertThat(defect(yaml.replace("risk: irreversible", "risk: safe"))).isEqualTo(Defect.EDITED);
        assertThat(defect(yaml.replace("scenario:\n", "scenario: \n"))).isEqualTo(Defect.MALFORMED);
        assertThat(defect(yaml + "more: 1\n")).isEqualTo(Defect.EDITED);
        assertThat(defect(yaml + "cluster: X\n")).isEqualTo(Defect.MALFORMED);
        assertThat(defect(yaml.replaceFirst("# A plan", "# The plan"))).isEqualTo(Defect.NOT_A_PLAN);
    }

    @Test
    void fileThatIsNotAPlanIsRefused() throws IOException {
        for (String text : new String[] {
            "",
            "{}",
            "format: 2\n",
            "format: 1\n",
            "a: &x [*x]\n",
            "a:\n  a:\n    a:\n",
            "a:\n".repeat(1),
            "-\n".repeat(1000),
            "steps: \"\\u12\"\n",
            "steps: \"\\",
            "\u0000",
            "a: 99999999999999999999\n"
        }) {
            assertThat(defect(text)).as(text).isIn(Defect.NOT_A_PLAN, Defect.MALFORMED, Defect.UNREADABLE_LINE);
        }
        var deep = new StringBuilder();
        for (int i = 0; i < 5000; i++) {
            deep.append("  ".repeat(Math.min(i, 100))).append("a:\n");
        }
        assertThat(defect(deep.toString())).isEqualTo(Defect.NOT_A_PLAN);
    }

    @Test
    void newerPlanFormatIsDistinguishedFromDamage() throws IOException {
        String yaml = codec.yaml(LostSite.recover("2.10.27"));

        assertThat(read(yaml.replace("format: 3\n", "format: 6\n"))).isInstanceOf(Reading.OtherFormat.class);
        assertThat(read("# A plan of stretchc. Made with love.\nformat: 17\nwhatever it: [is]\n"))
                .isInstanceOf(Reading.OtherFormat.class);
        assertThat(defect(yaml.replace("format: 3\n", "format: 0\n"))).isEqualTo(Defect.EDITED);
    }

    @Test
    void aPlanOfFormat2HasNoLimitsAndKeepsItsBytes() throws IOException {
        String older = codec.yaml(LostSite.recover("2.12.15").withLimits(null));

        Plan plan = ((Reading.Good) read(older)).plan();

        assertThat(older).contains("\nformat: 2\n").doesNotContain("\nlimits:");
        assertThat(plan.limits()).isNull();
        assertThat(codec.yaml(plan)).isEqualTo(older);
    }

    @Test
    void theFormatCannotBeEditedToAddOrDropLimits() throws IOException {
        Plan plan = LostSite.recover("2.12.15");

        assertThat(defect(codec.yaml(plan).replace("format: 3\n", "format: 2\n")))
                .isEqualTo(Defect.EDITED);
        assertThat(defect(codec.yaml(plan.withLimits(null)).replace("format: 2\n", "format: 3\n")))
                .isEqualTo(Defect.EDITED);
    }

    @Test
    void aPlanOfAnOlderFormatKeepsItsId() throws IOException {
        Plan plan = LostSite.recover("2.12.15").withLimits(null);
        String older = codec.yaml(plan).replace("format: 2\n", "format: 1\n");

        Reading.Good good = (Reading.Good) read(older);

        assertThat(good.id()).isEqualTo(codec.id(plan));
        assertThat(good.plan().topology().hash()).isEmpty();
        assertThat(good.plan().steps()).hasSameSizeAs(plan.steps());
        assertThat(defect(older.replace("risk: irreversible", "risk: safe"))).isEqualTo(Defect.EDITED);
        assertThat(defect(older + "more: 1\n")).isEqualTo(Defect.EDITED);
    }

    /** Saved plans begin with this line, so it cannot be reworded. */
    @Test
    void theTitleLineIsPartOfTheFormat() {
        assertThat(codec.yaml(LostSite.recover("2.10.27")))
                .startsWith("# A plan of stretchc. Its id covers every line below: do not edit it, plan again.\n");
    }

    @Test
    void refusalsStateTheirCauseAndRemedy() throws IOException {
        String header = new String(PlanCodec.headBytes(PlanCodec.UNKNOWN_ID), StandardCharsets.UTF_8);
        var repeatedKey = (Reading.Bad) read(header + "cluster: \"X\"\ncluster: \"X\"\n");
        var newerFormat = (Reading.OtherFormat) read(header.replace("format: 3\n", "format: 6\n"));

        new GoldenFile(Path.of("src/test/golden/executor/plan-refusals.txt"))
                .assertMatches(repeatedKey.reason() + "\n" + newerFormat.reason() + "\n");
    }

    @Test
    void planOverTheSizeLimitIsRefused() throws IOException {
        byte[] much = new byte[LIMIT];

        assertThat(codec.read(new ByteArrayInputStream(much), LIMIT)).isInstanceOf(Reading.Bad.class);
    }

    @Test
    void planMatchesItsSchema() throws IOException {
        for (String version : new String[] {"2.10.27", "2.12.8", "2.12.15", "2.15.1"}) {
            assertThat(JsonOutput.errors("plan", codec.json(LostSite.recover(version))))
                    .isEmpty();
        }
        assertThat(JsonOutput.errors("plan", "{\"format\":2}")).isNotEmpty();
    }

    private Reading read(String yaml) throws IOException {
        return codec.read(new ByteArrayInputStream(yaml.getBytes(StandardCharsets.UTF_8)), LIMIT);
    }

    private Defect defect(String yaml) throws IOException {
        assertThat(read(yaml)).isInstanceOf(Reading.Bad.class);
        var in = new ByteArrayInputStream(yaml.getBytes(StandardCharsets.UTF_8));
        return assertThrows(InvalidPlanException.class, () -> codec.decode(in, LIMIT))
                .defect();
    }
}
