package io.stretchc.application.mirroring;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.recovery.mirroring.KeptBackups;
import io.stretchc.recovery.steps.AssetIdentity;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class BackupOwnerFileTest {
    private static final Instant CREATED = Instant.parse("2026-01-01T00:00:00Z");

    @Test
    void findsOnlyTheBackupsOfTheSameDemotionInTheSameClusters(@TempDir Path home) throws IOException {
        Path earlier = Files.createDirectory(home.resolve("first.journal.jsonl.backups"));
        Path own = home.resolve("second.journal.jsonl.backups");
        Files.createDirectory(home.resolve("unrelated.backups"));
        BackupOwnerFile.writeIfMissing(earlier, owner("SHOP/east/1", CREATED));

        assertThat(BackupOwnerFile.findBeside(own, owner("SHOP/east/1", CREATED)))
                .contains(earlier);
        assertThat(BackupOwnerFile.findBeside(own, owner("SHOP/east/3", CREATED)))
                .isEmpty();
        assertThat(BackupOwnerFile.findBeside(own, owner("SHOP/east/1", CREATED.plusSeconds(1))))
                .isEmpty();
    }

    private static KeptBackups.Owner owner(String demotion, Instant created) {
        return new KeptBackups.Owner(demotion, new AssetIdentity(created, null));
    }
}
