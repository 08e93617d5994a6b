package io.stretchc.real;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Set;
import java.util.TreeSet;

/** Reads the ledger of a load without the codec under test. */
record LedgerLines(Path file) {
    /** Returns {@code WRITER:COUNTER} for each message that the stream has acknowledged so far. */
    Set<String> acked(String stream) {
        var acked = new TreeSet<String>();
        try {
            String text = Files.readString(file);
            text.substring(0, text.lastIndexOf('\n') + 1).lines().forEach(line -> {
                if (line.startsWith("{\"entry\":\"ack\"")) {
                    JsonNode entry = SystemView.parseJson(line);
                    if (entry.path("stream").asText().equals(stream)) {
                        acked.add(entry.path("writer").asText() + ":"
                                + entry.path("n").asLong());
                    }
                }
            });
        } catch (NoSuchFileException e) {
            return acked;
        } catch (IOException e) {
            throw new AssertionError(e);
        }
        return acked;
    }
}
