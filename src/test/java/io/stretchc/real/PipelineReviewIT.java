package io.stretchc.real;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.golden.GoldenFile;
import io.stretchc.real.Pipeline.Run;
import io.stretchc.real.Pipeline.Trigger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The jobs of both shipped pipelines that need no live cluster. The comments also make a page of the manual. */
final class PipelineReviewIT {
    private static final Path PAGE = Path.of("src/docs/reference/pull-requests.md");

    @TempDir
    private Path home = Path.of("");

    private GitRepository repository;
    private CommentApi api;
    private String topology = "";

    @BeforeEach
    void createRepository() throws Exception {
        api = new CommentApi();
        repository = new GitRepository(home);
        topology = Files.readString(Path.of("topologies/stretch.yaml"));
        repository.write("README.md", "Our cluster\n");
        repository.commit();
    }

    @AfterEach
    void stopApi() {
        api.close();
    }

    @Test
    void aPullRequestHasOneCommentThatFollowsItsChanges() throws Exception {
        commit(topology);
        var page = new StringBuilder("""
                # What the comment on a pull request says

                Three changes of `topologies/stretch.yaml`, each with the comment that the
                [pipeline](../pipelines.md) writes.
                """);
        String last =
                "      - { name: us_3, tags: [\"ha:2\"], ports: { client: 4225, cluster: 4245, monitor: 8225 } }\n";
        addSection(
                page,
                "A site gets a fourth server",
                last,
                last + last.replace("us_3", "us_7").replace("42", "43").replace("82", "83"));
        addSection(page, "A stream moves into one site", "replicas: 3, placement: ha1", "replicas: 3, placement: us");
        addSection(page, "A stream is kept once only", "replicas: 3, placement: ha1", "replicas: 1, placement: ha1");

        assertThat(api.comments()).hasSize(1);
        new GoldenFile(PAGE).assertMatches(page.toString());
    }

    @Test
    @Tag("long")
    void aPersonalTokenUpdatesItsOwnComment() throws Exception {
        var github = new GitHubPipeline(home, repository);
        github.token = "personal-token";

        assertOneCommentFromTheFirstTopologyOn(github);
    }

    @Test
    @Tag("long")
    void aMergeRequestHasOneCommentThatFollowsItsChanges() throws Exception {
        assertOneCommentFromTheFirstTopologyOn(new GitLabPipeline(home, repository));
    }

    @Test
    @Tag("long")
    void theScheduledDrillsNeedNoCredentials() throws Exception {
        commit(topology);
        for (Pipeline pipeline : List.of(new GitHubPipeline(home, repository), new GitLabPipeline(home, repository))) {
            JobShell.Result drill = pipeline.job("drill", new Run(Trigger.SCHEDULE, repository.push("main"), Map.of()));

            assertThat(drill.code()).as(drill.log()).isZero();
            assertThat(drill.log()).contains("recover", "passed");
        }
    }

    private void assertOneCommentFromTheFirstTopologyOn(Pipeline pipeline) throws Exception {
        commit(topology);
        review(pipeline);
        assertThat(api.comments()).singleElement().asString().contains("STRETCH");

        commit(topology.replace("replicas: 3", "replicas: 1"));
        review(pipeline);
        assertThat(api.comments()).singleElement().asString().contains("replicas 3 → 1");
    }

    private void addSection(StringBuilder page, String title, String before, String after) throws Exception {
        assertThat(topology).contains(before);
        commit(topology.replace(before, after));
        review(new GitHubPipeline(home, repository));
        repository.dropLastCommit();

        page.append("\n## ").append(title).append("\n\n```diff\n");
        before.lines().filter(line -> !after.contains(line)).forEach(line -> page.append("- " + line.strip() + "\n"));
        after.lines().filter(line -> !before.contains(line)).forEach(line -> page.append("+ " + line.strip() + "\n"));
        page.append("```\n\n");
        api.comments().get(0).lines().skip(1).forEach(line -> page.append(("> " + line).strip() + "\n"));
    }

    private void commit(String text) throws Exception {
        repository.write(Pipeline.TOPOLOGY, text);
        repository.commit();
    }

    private void review(Pipeline pipeline) throws Exception {
        pipeline.apiUrl = api.url();
        JobShell.Result review =
                pipeline.job("review", new Run(Trigger.PULL_REQUEST, repository.push("change"), Map.of()));
        assertThat(review.code()).as(review.log()).isZero();
    }
}
