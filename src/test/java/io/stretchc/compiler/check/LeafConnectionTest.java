package io.stretchc.compiler.check;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.language.diag.Code;
import io.stretchc.language.diag.Diagnostic;
import org.junit.jupiter.api.Test;

/** Leaf nodes without credentials: accepted up to 2.11, refused from 2.12.0 on if there are users. */
class LeafConnectionTest {
    private static final String USERS = "accounts: [{ name: APP, users: [{ user: app, password: { env: P } }] }]";

    @Test
    void upTo211ALeafListenerWithAnAccountIsReportedAsOpenToAnyone() {
        String yaml = topology("2.11.17", USERS, "");

        assertThat(Findings.messages(yaml, Code.AC106))
                .singleElement()
                .asString()
                .contains("`APP`");
        assertThat(Findings.of(yaml, Code.NW106)).isEmpty();
    }

    @Test
    void from212ALeafClusterWithoutAnNkeyCannotConnect() {
        String yaml = topology("2.12.0", USERS, "");

        assertThat(Findings.of(yaml, Code.AC106)).isEmpty();
        Diagnostic finding = Findings.only(yaml, Code.NW106);
        assertThat(Findings.values(finding.message())).contains("2.12.0", "LEAF");
        assertThat(finding.fix()).contains("`nkey_file`");
    }

    @Test
    void from212ALeafClusterConnectsWithAnNkeyOrANoAuthUser() {
        assertThat(Findings.of(topology("2.12.15", USERS, ", nkey_file: leaf.conf"), Code.NW106))
                .isEmpty();
        String open = topology("2.12.15", USERS + "\nno_auth_user: app", "");
        assertThat(Findings.of(open, Code.NW106)).isEmpty();
        assertThat(Findings.messages(open, Code.AC106))
                .satisfiesExactly(
                        leafPort -> assertThat(leafPort).contains("`APP`"),
                        clientPort -> assertThat(clientPort).contains("`app`"));
    }

    @Test
    void operatorModeRequiresACredentialsFileForLeafRemotes() {
        String operator = "operator: { include: operator.conf }";

        assertThat(Findings.only(topology("2.10.27", operator, ", nkey_file: leaf.conf"), Code.NW106)
                        .fix())
                .contains("`creds_file`");
        assertThat(Findings.of(topology("2.10.27", operator, ", creds_file: leaf.creds"), Code.NW106))
                .isEmpty();
    }

    @Test
    void leafConnectionWithTlsOnOnlyOneEndIsReported() {
        String tls = USERS + "\ntls: { leaf: { cert_file: c, key_file: k } }";

        assertThat(Findings.valuesOfOnly(topology("2.11.17", tls, ""), Code.NW106))
                .contains("LEAF");
        assertThat(Findings.valuesOfOnly(topology("2.11.17", USERS, ", tls: true"), Code.NW106))
                .contains("LEAF");
        assertThat(Findings.of(topology("2.11.17", tls, ", tls: true"), Code.NW106))
                .isEmpty();
        assertThat(Findings.of(topology("2.11.17", tls, ""), Code.NW201)).isEmpty();
        assertThat(Findings.of(topology("2.11.17", USERS, ""), Code.NW201)).hasSize(1);
    }

    private static String topology(String version, String more, String remote) {
        return """
                cluster: { name: HUB, server_version: %s }
                sites: [{ name: a, servers: [{ name: a_1, ports: { leaf: 7422 } }] }]
                leaf_listener: { account: APP }
                %s
                leaf_clusters:
                  - name: LEAF
                    domain: leaf
                    servers: [{ name: leaf_1, host: h }]
                    remotes: [{ account: APP%s }]
                """.formatted(version, more, remote);
    }
}
