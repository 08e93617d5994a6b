package io.stretchc.application.mirroring;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.stretchc.language.jetstream.ApiValues;
import io.stretchc.platform.json.JsonText;
import io.stretchc.platform.system.AtomicFile;
import io.stretchc.recovery.mirroring.KeptBackups;
import io.stretchc.recovery.steps.AssetIdentity;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Stream;

/** The file that says for which demotion a directory of backups was created, so that a new plan can find it. */
final class BackupOwnerFile {
    /** Follows the name of a journal in that of its directory of backups. */
    static final String DIRECTORY_SUFFIX = ".backups";

    /** The name of the directory of an account never begins with a dot. */
    private static final String NAME = ".owner.json";

    private BackupOwnerFile() {}

    static void writeIfMissing(Path directory, KeptBackups.Owner owner) throws IOException {
        Path file = directory.resolve(NAME);
        if (!Files.exists(file)) {
            ObjectNode json = JsonNodeFactory.instance
                    .objectNode()
                    .put("demotion", owner.demotion())
                    .put("created", owner.controlBucket().created().toString())
                    .put("raft_group", owner.controlBucket().raftGroup());
            AtomicFile.write(file, json.toString());
        }
    }

    /** Returns a directory of this owner that has the same parent as the given one. */
    static Optional<Path> findBeside(Path directory, KeptBackups.Owner owner) {
        try (Stream<Path> siblings = Files.list(directory.toAbsolutePath().resolveSibling(""))) {
            return siblings.filter(sibling -> sibling.toString().endsWith(DIRECTORY_SUFFIX))
                    .filter(sibling -> read(sibling).filter(owner::isSameAs).isPresent())
                    .findFirst();
        } catch (IOException | UncheckedIOException e) {
            return Optional.empty(); // The primary has the messages too.
        }
    }

    private static Optional<KeptBackups.Owner> read(Path directory) {
        try {
            JsonNode json = JsonText.parseOrMissing(Files.readString(directory.resolve(NAME)));
            return ApiValues.parseTime(json.path("created").asText())
                    .map(created ->
                            new AssetIdentity(created, json.path("raft_group").textValue()))
                    .map(bucket -> new KeptBackups.Owner(json.path("demotion").asText(), bucket));
        } catch (IOException e) {
            return Optional.empty();
        }
    }
}
