package io.stretchc.driver;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.platform.process.ProcessResult;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CommandTranscriptTest {
    private final CommandTranscript output =
            new CommandTranscript(Map.of("PW", "declared", "VAULT_TOKEN", "by-name", "HOME", "/root"), List.of("PW"));

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            dial nats://app:s3cr@t@h1:4222 failed     | dial nats://app:***@h1:4222 failed
            dial nats://t0ken@h1 failed               | dial nats://***@h1 failed
            cannot clone ssh://git@host/repo          | cannot clone ssh://git@host/repo
            declared and by-name in /root             | *** and *** in /root
            error: NATS_PASSWORD=abc(9 is invalid     | error: NATS_PASSWORD=*** is invalid
            {"user":"app","password": "a b"} refused  | {"user":"app","password": ***} refused
            nats --password abc server list           | nats --password *** server list
            open /etc/a.key: permission denied        | open /etc/a.key: permission denied
            """)
    void onlySecretsAreHidden(String line, String shown) {
        assertThat(tail(line)).isEqualTo("    " + shown + "\n");
    }

    @Test
    void keysAreHiddenAndTheErrorAfterThemStays() {
        String key = "-----BEGIN PRIVATE KEY-----\n" + "abcd\n".repeat(50) + "-----END PRIVATE KEY-----\n";

        assertThat(tail(key + "seed SU" + "A".repeat(56) + "\nFATAL")).isEqualTo("    ***\n    seed ***\n    FATAL\n");
    }

    @Test
    void controlCharactersDoNotReachTheTerminal() {
        assertThat(tail("\033[2Jgone")).isEqualTo("    \\x1b[2Jgone\n");
    }

    private String tail(String text) {
        return output.tail(new ProcessResult(ProcessResult.Ending.EXITED, 1, "", text));
    }
}
