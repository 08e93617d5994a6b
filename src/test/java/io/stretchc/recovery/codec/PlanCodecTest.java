package io.stretchc.recovery.codec;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.JsonOutput;
import io.stretchc.cluster.status.World;
import io.stretchc.language.topology.SiteName;
import io.stretchc.recovery.codec.PlanCodec.Reading;
import io.stretchc.recovery.plan.LostSite;
import io.stretchc.recovery.plan.Plan;
import io.stretchc.recovery.plan.Scenario;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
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
            World world = LostSite.of("2.10.27");
            world.with(odd, new World.Stream("emea_1", "us_1", "us_2"));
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

        assertThat(reason(yaml.replace("within_seconds: 30", "within_seconds: 31")))
                .contains("the id no longer matches");
        assertThat(reason(yaml.replace("risk: irreversible", "risk: safe"))).contains("the id no longer matches");
        assertThat(reason(yaml.replace("scenario:\n", "scenario: \n"))).contains("not a valid plan");
        assertThat(reason(yaml + "more: 1\n")).contains("the id no longer matches");
        assertThat(reason(yaml + "cluster: X\n")).contains("repeats a key");
        assertThat(reason(yaml.replaceFirst("# A plan", "# The plan"))).contains("it does not begin like a plan");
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
            assertThat(reason(text)).as(text).startsWith("This is not a valid plan");
        }
        var deep = new StringBuilder();
        for (int i = 0; i < 5000; i++) {
            deep.append("  ".repeat(Math.min(i, 100))).append("a:\n");
        }
        assertThat(reason(deep.toString())).startsWith("This is not a valid plan");
    }

    @Test
    void newerPlanFormatIsDistinguishedFromDamage() throws IOException {
        String yaml = codec.yaml(LostSite.recover("2.10.27"));

        assertThat(read(yaml.replace("format: 2\n", "format: 3\n")))
                .isEqualTo(new Reading.OtherFormat(
                        "This plan is of format 3, which a newer stretchc wrote; this stretchc reads format 2. Run"
                                + " the same `stretchc plan` command again. If this plan was applied in part, finish it"
                                + " with the stretchc that made it, or write the new plan to another file: it continues"
                                + " from the state that the cluster is in."));
        assertThat(read("# A plan of stretchc. Made with love.\nformat: 17\nwhatever it: [is]\n"))
                .isInstanceOf(Reading.OtherFormat.class);
        assertThat(reason(yaml.replace("format: 2\n", "format: 0\n"))).contains("the id no longer matches");
    }

    @Test
    void aPlanOfAnOlderFormatKeepsItsId() throws IOException {
        Plan plan = LostSite.recover("2.12.15");
        String older = codec.yaml(plan).replace("format: 2\n", "format: 1\n");

        Reading.Good good = (Reading.Good) read(older);

        assertThat(good.id()).isEqualTo(codec.id(plan));
        assertThat(good.plan().topology().hash()).isEmpty();
        assertThat(good.plan().steps()).hasSameSizeAs(plan.steps());
        assertThat(reason(older.replace("risk: irreversible", "risk: safe"))).contains("the id no longer matches");
        assertThat(reason(older + "more: 1\n")).contains("the id no longer matches");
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

    private String reason(String yaml) throws IOException {
        Reading reading = read(yaml);
        assertThat(reading).isInstanceOf(Reading.Bad.class);
        return ((Reading.Bad) reading).reason();
    }
}
