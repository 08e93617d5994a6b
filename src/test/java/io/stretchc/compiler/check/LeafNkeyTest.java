package io.stretchc.compiler.check;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.language.diag.Code;
import org.junit.jupiter.api.Test;

/** nats-server takes the seed itself as a remote's nkey, never a file (2.10.8 to 2.15), so the file is included. */
class LeafNkeyTest {
    @Test
    void nkeyOfALeafRemoteRequiresVersion2108() {
        assertThat(Findings.valuesOfOnly(topology("2.10.7", "leaf-nkey.conf"), Code.TP107))
                .contains("nkey_file", "2.10.8");
        assertThat(Findings.messages(topology("2.10.8", "leaf-nkey.conf"), Code.TP107))
                .isEmpty();
    }

    @Test
    void nkeyFileOfALeafRemoteMustBeARelativePath() {
        assertThat(Findings.valuesOfOnly(topology("2.10.27", "/etc/leaf-nkey.conf"), Code.TP109))
                .contains("/etc/leaf-nkey.conf");
        assertThat(Findings.messages(topology("2.10.27", "secrets/leaf-nkey.conf"), Code.TP109))
                .isEmpty();
    }

    private static String topology(String version, String nkeyFile) {
        return """
                cluster: { name: HUB, server_version: %s }
                leaf_clusters:
                  - name: LEAF
                    domain: leaf
                    remotes: [{ account: APP, nkey_file: %s }]
                """.formatted(version, nkeyFile);
    }
}
