package io.stretchc.real;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.stretchc.platform.json.JsonText;
import io.stretchc.recovery.plan.Plan;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/** Checks the listing and the deletion of store backups and old stores, with any driver. */
final class KeptStores {
    private KeptStores() {}

    /** The server must have at least one. */
    static void assertPlanDeletesWhatStatusLists(Operator operator, String server) throws IOException {
        List<String> listed = listDeletable(operator, server);
        assertThat(listed).isNotEmpty();

        Plan plan = operator.planAndApply("--prune", server);

        assertThat(plan.irreversible())
                .map(step -> step.action().prunedStore().orElseThrow().id())
                .isEqualTo(listed);
        assertThat(operator.plan("--prune", server).steps()).isEmpty();
    }

    private static List<String> listDeletable(Operator operator, String server) {
        CommandRun run = operator.run("status", Operator.TOPOLOGY, "--format", "json");
        var ids = new ArrayList<String>();
        for (JsonNode kept : JsonText.parseOrMissing(run.out()).at("/stores/kept")) {
            if (kept.path("server").asText().equals(server)
                    && kept.path("deletable").asBoolean()) {
                assertThat(kept.path("bytes").asLong()).isPositive();
                ids.add(kept.path("id").asText());
            }
        }
        return ids;
    }
}
