package io.stretchc.render.status;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.cluster.GoldenTexts;
import io.stretchc.cluster.status.ClusterFixture;
import io.stretchc.cluster.status.assessment.StatusReader;
import io.stretchc.cluster.status.report.ClusterStatus;
import io.stretchc.cluster.status.report.Health;
import io.stretchc.render.Screen;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The layout of {@code status} on a terminal. */
final class TextStatusTest {
    private static final int COLUMNS = 80;

    @RegisterExtension
    final GoldenTexts wording = new GoldenTexts();

    private static String render(ClusterStatus status, TextStatus.Layout layout) {
        return new TextStatus(new Screen(COLUMNS, /* colour= */ false), layout).render(status);
    }

    private static ClusterFixture withStreams(int count) {
        ClusterFixture world = ClusterFixture.healthy();
        for (int i = 0; i < count; i++) {
            world.with("ORDERS_" + i, new ClusterFixture.Stream("emea_1", i % 2 == 0 ? "us_1" : "emea_2", "us_2"));
            world.stream("ORDERS_" + i).placement = List.of();
        }
        return world;
    }

    @Test
    void thousandsOfStreamsFitOnOneScreen() {
        ClusterStatus status =
                withStreams(2000).killed("us_1", "us_2", "us_3").leaderless().status();
        String text = render(status, TextStatus.Layout.COMPACT);

        assertThat(text.lines()).hasSizeLessThan(50).allMatch(line -> line.length() <= COLUMNS);
        wording.expect(text);
    }

    @Test
    void wideLayoutListsEveryStreamAndServer() {
        String text = render(withStreams(30).killed("us_2").status(), TextStatus.Layout.WIDE);

        assertThat(text.lines().filter(line -> line.startsWith("APP/"))).hasSize(31);
        assertThat(text.lines().filter(line -> line.matches("(us|emea)_\\d +(us|emea) .*")))
                .hasSize(6);
    }

    @Test
    void severalProblemsAndVersionsFitTheTerminal() {
        ClusterFixture world = ClusterFixture.healthy().killed("us_3");
        world.server("us_1").version = "2.10.29";
        world.stream("foo").behind.add("us_1");
        world.stream("foo").subjects = List.of("other");
        String text = render(world.status(), TextStatus.Layout.WIDE);

        assertThat(text.lines()).allMatch(line -> line.length() <= COLUMNS);
        assertThat(text.lines().findFirst().orElseThrow()).contains("2.10.27", "2.10.29");
        wording.expect(text);
    }

    @Test
    void commandIsNeverWrapped() {
        String file = "directory/".repeat(10) + "t.yaml";
        ClusterStatus status = StatusReader.read(
                ClusterFixture.TOPOLOGY, ClusterFixture.healthy().snapshot(), null, file, List.of());

        assertThat(render(status, TextStatus.Layout.COMPACT)).contains("stretchc verify " + file + "\n");
    }

    @Test
    void colourFollowsTheHealth() {
        var screen = new Screen(COLUMNS, /* colour= */ true);
        var renderer = new TextStatus(screen, TextStatus.Layout.COMPACT);

        assertThat(renderer.render(ClusterFixture.healthy().status()))
                .contains(screen.highlight(Screen.Colour.GREEN, Health.HEALTHY.title()));
        assertThat(renderer.render(
                        ClusterFixture.healthy().claimedBy("us_1", "emea_1").status()))
                .contains(screen.highlight(Screen.Colour.RED, Health.CRITICAL.title()));
    }
}
