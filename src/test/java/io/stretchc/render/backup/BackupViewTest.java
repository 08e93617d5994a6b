package io.stretchc.render.backup;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.stretchc.backups.manifest.ArchiveFormat;
import io.stretchc.backups.manifest.BackupManifest;
import io.stretchc.backups.manifest.BackupManifest.Outcome;
import io.stretchc.language.topology.ServerVersion;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class BackupViewTest {
    @Test
    void jsonHasTheFileHashesOfASavedStreamAndTheReasonForAMissingOne() throws Exception {
        var view = new BackupView(List.of(
                new BackupView.StreamResult("APP", "c", new Outcome.Failed("no leader")),
                new BackupView.StreamResult("APP", "b", new Outcome.Unchanged(manifest(List.of("reader")))),
                new BackupView.StreamResult("APP", "a", new Outcome.Created(manifest(List.of())))));

        JsonNode json = new ObjectMapper().readTree(view.renderJson());

        assertThat(json.path("complete").asBoolean()).isFalse();
        assertThat(json.path("streams")).extracting(JsonNode::toString).containsExactly("""
                        {"account":"APP","stream":"a","outcome":"made","taken":"1970-01-01T00:00:00Z","messages":3,\
                        "first_sequence":1,"last_sequence":4,"consumers":0,"stream.tar.s2":"abc"}""", """
                        {"account":"APP","stream":"b","outcome":"unchanged","taken":"1970-01-01T00:00:00Z",\
                        "messages":3,"first_sequence":1,"last_sequence":4,"consumers":0,\
                        "unreachable_consumers":["reader"],"stream.tar.s2":"abc"}""", """
                        {"account":"APP","stream":"c","outcome":"missing","why":"no leader"}""");
    }

    @Test
    void manyStreamsOfAnAccountThatFailedAlikeShareALine() {
        var results = new ArrayList<BackupView.StreamResult>();
        for (int i = 0; i < 50; i++) {
            results.add(new BackupView.StreamResult("SHOP", "s" + i, new Outcome.Failed("no credentials")));
        }
        results.add(new BackupView.StreamResult("SHOP", "other", new Outcome.Failed("no leader")));

        assertThat(new BackupView(results).renderText().lines())
                .containsExactly(
                        "SHOP/other: NOT BACKED UP: no leader", "SHOP, 50 streams: NOT BACKED UP: no credentials");
    }

    private static BackupManifest manifest(List<String> unreachableConsumers) {
        return new BackupManifest(
                "APP",
                "a",
                "STRETCH",
                new ServerVersion(2, 12, 15),
                ArchiveFormat.TAR,
                Instant.EPOCH,
                new BackupManifest.State(3, 400, 1, 4),
                "",
                List.of(new BackupManifest.FileChecksum("stream.tar.s2", 1000, "abc")),
                "{}",
                List.of(),
                unreachableConsumers);
    }
}
