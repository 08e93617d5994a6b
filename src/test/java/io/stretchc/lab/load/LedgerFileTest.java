package io.stretchc.lab.load;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.lab.ledger.LedgerEntry;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LedgerFileTest {
    @Test
    void anInterruptedThreadDoesNotCloseTheLedger(@TempDir Path directory) throws IOException {
        Path file = directory.resolve("ledger.jsonl");

        try (var ledger = LedgerFile.create(file)) {
            ledger.add(new LedgerEntry.End(1));
            Thread.currentThread().interrupt();
            try {
                ledger.flush();
            } finally {
                Thread.interrupted();
            }
            ledger.add(new LedgerEntry.End(2));
        }

        assertThat(Files.readAllLines(file)).hasSize(2);
    }
}
