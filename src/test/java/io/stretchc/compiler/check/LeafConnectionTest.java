package io.stretchc.compiler.check;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.language.diag.Code;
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
                .contains("account `APP`");
        assertThat(Findings.of(yaml, Code.NW106)).isEmpty();
    }

    @Test
    void from212ALeafClusterWithoutAnNkeyCannotConnect() {
        String yaml = topology("2.12.0", USERS, "");

        assertThat(Findings.of(yaml, Code.AC106)).isEmpty();
        assertThat(Findings.messages(yaml, Code.NW106))
                .containsExactly("nats-server 2.12.0 refuses leaf nodes that do not log in as a user of the"
                        + " backbone, and the leaf cluster `LEAF` has no nkey.");
    }

    @Test
    void from212ALeafClusterConnectsWithAnNkeyOrANoAuthUser() {
        assertThat(Findings.of(topology("2.12.15", USERS, ", nkey_file: leaf.conf"), Code.NW106))
                .isEmpty();
        String open = topology("2.12.15", USERS + "\nno_auth_user: app", "");
        assertThat(Findings.of(open, Code.NW106)).isEmpty();
        assertThat(Findings.messages(open, Code.AC106))
                .containsExactly(
                        "Anybody who reaches a leaf port joins the account `APP`.",
                        "Anybody who reaches a client port becomes the user `app`.");
    }

    @Test
    void operatorModeRequiresACredentialsFileForLeafRemotes() {
        String operator = "operator: { include: operator.conf }";

        assertThat(Findings.messages(topology("2.10.27", operator, ", nkey_file: leaf.conf"), Code.NW106))
                .singleElement()
                .asString()
                .contains("no credentials file");
        assertThat(Findings.of(topology("2.10.27", operator, ", creds_file: leaf.creds"), Code.NW106))
                .isEmpty();
    }

    @Test
    void leafConnectionWithTlsOnOnlyOneEndIsReported() {
        String tls = USERS + "\ntls: { leaf: { cert_file: c, key_file: k } }";

        assertThat(Findings.messages(topology("2.11.17", tls, ""), Code.NW106))
                .containsExactly("The leaf cluster `LEAF` connects without TLS, but the backbone listens with it.");
        assertThat(Findings.messages(topology("2.11.17", USERS, ", tls: true"), Code.NW106))
                .containsExactly("The leaf cluster `LEAF` connects with TLS, but the backbone listens without it.");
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
