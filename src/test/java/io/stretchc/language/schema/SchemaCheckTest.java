package io.stretchc.language.schema;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.stretchc.Topologies;
import io.stretchc.language.diag.Code;
import io.stretchc.language.diag.Diagnostic;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class SchemaCheckTest {
    private static final SchemaCheck CHECK = new SchemaCheck(Topologies.schema());

    @Test
    void validTopologyHasNoDiagnostics() {
        assertThat(check(Topologies.STRETCH)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "name: 2.10",
                "name: 010",
                "name: 22:30",
                "name: no",
                "name: true",
                "name: 1e3",
                "{ name: s, dc: 1 }",
                "{ name: s, dc: 1.10, region: 7 }",
                "{ name: s, dc: true }",
                "{ name: s, defaults: { tags: [1, 2.10, true] } }",
                "{ name: s, defaults: { store_dir: 7 } }"
            })
    void unquotedNumberOrBooleanIsAcceptedAsAString(String site) {
        assertThat(check(topologyWith("sites:\n  - " + site))).isEmpty();
    }

    @Test
    void unquotedNumberKeepsItsSpellingAsAString() {
        var topology = Topologies.read(topologyWith("sites: [{ name: 2.10, dc: 010, region: 1e3 }]"));

        assertThat(topology.sites().get(0).name().text()).isEqualTo("2.10");
        assertThat(topology.sites().get(0).dc()).isEqualTo("010");
        assertThat(topology.sites().get(0).region()).isEqualTo("1e3");
    }

    @ParameterizedTest
    @CsvSource({"2, SC105", "-2.10, SC105", "2.1e0, SC105", "latest, SC105", "~, SC102", "[2], SC102", "{a: 1}, SC102"})
    void invalidVersionIsRejectedEvenIfItIsANumber(String version, Code code) {
        String yaml = "format: 1\ncluster: { name: C, server_version: " + version + " }\nsites: [{ name: s }]\n";

        assertThat(check(yaml)).extracting(Diagnostic::code).containsExactly(code);
    }

    @ParameterizedTest
    @ValueSource(strings = {"2.10", "2.10.27", "\"2.10\"", "'2.15.1'"})
    void versionIsAcceptedWithAndWithoutQuotes(String version) {
        String yaml = "format: 1\ncluster: { name: C, server_version: " + version + " }\nsites: [{ name: s }]\n";

        assertThat(check(yaml)).isEmpty();
    }

    @Test
    void aSettingUnderBothOfItsNamesIsRejected() {
        assertThat(check(topologyWith(
                        "sites: [{ name: s }]\nstreams: [{ name: S, account: A, replicas: 3, num_replicas: 1 }]")))
                .singleElement()
                .satisfies(finding -> assertThat(finding.fix()).contains("`replicas`"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"-5", "1.5", "1e-3", "1e999999999", "10 PB", "10GBB", "0x10", "010"})
    void invalidSizeIsRejectedEvenIfItIsANumber(String size) {
        assertThat(check(topologyWith("sites: [{ name: s }]\ndefaults: { limits: { max_file_store: " + size + " } }")))
                .extracting(Diagnostic::code)
                .containsExactly(Code.SC105);
    }

    @ParameterizedTest
    @ValueSource(strings = {"-1", "0", "1024", "10GB", "\"10 GiB\"", "2Mi", "10gb", "10g", "512B", "1e6"})
    void sizeIsAcceptedWithAndWithoutAUnit(String size) {
        assertThat(check(topologyWith("sites: [{ name: s }]\ndefaults: { limits: { max_file_store: " + size + " } }")))
                .isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"2; include evil.conf", "2 }", "1e3", "-1", "\"\"", "2x", "$TIMEOUT", "0x10", "1.", "true"})
    void malformedTlsTimeoutIsRejected(String timeout) {
        assertThat(check(topologyWith("sites: [{ name: s }]\ntls: { client: { cert_file: c, key_file: k, timeout: '"
                        + timeout.replace("\"", "") + "' } }")))
                .extracting(Diagnostic::code)
                .containsExactly(Code.SC105);
    }

    @ParameterizedTest
    @ValueSource(strings = {"2", "0.5", "5s", "1.5s", "500ms", "'2'"})
    void tlsTimeoutIsAcceptedAsSecondsOrDuration(String timeout) {
        assertThat(check(topologyWith("sites: [{ name: s }]\ntls: { client: { cert_file: c, key_file: k, timeout: "
                        + timeout + " } }")))
                .isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "sities, sites",
        "placement, placements",
        "Streams, streams",
        "leafclusters, leaf_clusters",
        "acounts, accounts",
        "tsl, tls"
    })
    void mistypedKeyGetsASuggestion(String typed, String suggestion) {
        Diagnostic diagnostic = only(check(topologyWith("sites: [{ name: s }]\n" + typed + ": []")));

        assertThat(diagnostic.code()).isEqualTo(Code.SC101);
        assertThat(diagnostic.fix()).contains("`" + suggestion + "`");
    }

    @Test
    void unknownKeyWithoutACloseMatchGetsTheListOfKeys() {
        Diagnostic diagnostic = only(check(topologyWith("sites: [{ name: s, zzzzzz: 1 }]")));

        assertThat(diagnostic.fix()).contains("name", "dc", "servers", "arbiters");
    }

    @ParameterizedTest
    @CsvSource({"s2x, s2", "S2, s2", "nonne, none"})
    void mistypedEnumValueGetsASuggestion(String typed, String suggestion) {
        Diagnostic diagnostic = only(check(
                topologyWith("sites: [{ name: s }]\nstreams: [{ name: s, account: A, compression: " + typed + " }]")));

        assertThat(diagnostic.code()).isEqualTo(Code.SC104);
        assertThat(diagnostic.fix()).contains("`" + suggestion + "`");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "sites: []|SC106",
                "sites: {}|SC102",
                "sites: text|SC102",
                "sites: |SC102",
                "sites: [{}]|SC103",
                "sites: [text]|SC102",
                "sites: [{ name: '' }]|SC105",
                "sites: [{ name: s, replacements: x }]|SC102",
                "sites: [{ name: s, replacements: 10 }]|SC105",
                "sites: [{ name: s, replacements: -1 }]|SC105",
                "sites: [{ name: s, replacements: 1.5 }]|SC102",
                "sites: [{ name: s, preferred_leader: yes }]|SC102",
                "sites: [{ name: s, preferred_leader: 'true' }]|SC102",
                "sites: [{ name: s, preferred_leader: 1 }]|SC102",
                "sites: [{ name: s, servers: [{ name: n, ports: { client: 65536 } }] }]|SC105",
                "sites: [{ name: s, servers: [{ name: n, ports: { client: 0 } }] }]|SC105",
                "sites: [{ name: s, servers: [{ name: n, ports: { client: 99999999999999999999999999999999 } }] }]|SC105"
            })
    void eachKindOfViolationHasItsCode(String sites, Code code) {
        assertThat(check(topologyWith(sites))).extracting(Diagnostic::code).containsExactly(code);
    }

    @ParameterizedTest
    @ValueSource(strings = {"{}", "{ include: resolver.conf, extra: { resolver: none } }"})
    void operatorNeedsExactlyOneOfIncludeAndExtra(String operator) {
        Diagnostic diagnostic = only(check(topologyWith("sites: [{ name: s }]\noperator: " + operator)));

        assertThat(diagnostic.code()).isEqualTo(Code.SC106);
        assertThat(diagnostic.fix()).contains("`include`", "`extra`");
    }

    @Test
    void schemaWithAnUnsupportedKeywordIsRejected() {
        assertThatThrownBy(() -> TopologySchema.of("{ \"uniqueItems\": true }")).hasMessageContaining("uniqueItems");
    }

    @Test
    void valueOfTheWrongTypeIsReportedOnce() {
        assertThat(only(check("format: '1'\ncluster: { name: C, server_version: 2.15.3 }\nsites: [{ name: s }]\n"))
                        .code())
                .isEqualTo(Code.SC102);
    }

    @Test
    void missingKeyIsNamedInTheMessage() {
        Diagnostic diagnostic = only(check("format: 1\ncluster: { name: C, server_version: 2.10 }\n"));

        assertThat(diagnostic.code()).isEqualTo(Code.SC103);
        assertThat(diagnostic.message()).contains("`sites`");
    }

    @Test
    void plaintextPasswordIsReportedWithoutItsValue() {
        assertThat(check(topologyWith(
                        "sites: [{ name: s }]\naccounts: [{ name: A, users: [{ user: u, password: hunter2 }] }]")))
                .singleElement()
                .satisfies(diagnostic -> {
                    assertThat(diagnostic.code()).isEqualTo(Code.AC105);
                    assertThat(diagnostic.message() + diagnostic.fix()).doesNotContain("hunter2");
                });
    }

    @Test
    void lastDiagnosticCountsThoseBeyondTheLimit() {
        var yaml = new StringBuilder("sites:\n");
        for (int i = 0; i < 1_450; i++) {
            yaml.append("  - { name: s").append(i).append(", dcc: 1 }\n");
        }
        List<Diagnostic> found = check(topologyWith(yaml.toString()));

        assertThat(found).hasSize(200);
        assertThat(found.get(199).fix()).contains("1,250");
        assertThat(found.subList(0, 199))
                .noneMatch(diagnostic -> diagnostic.fix().contains("1,250"));
    }

    @Test
    void violationBeyondTheLimitStillMarksItsPathInvalid() {
        String sites = "sites:\n" + "  - { name: s, dcc: 1 }\n".repeat(300);

        assertThat(CHECK.check(Topologies.document(topologyWith(sites))).invalidPaths())
                .extracting(Object::toString)
                .contains("/sites/299");
    }

    private static String topologyWith(String rest) {
        return "format: 1\ncluster: { name: C, server_version: 2.10.27 }\n" + rest + "\n";
    }

    private static List<Diagnostic> check(String yaml) {
        return CHECK.check(Topologies.document(yaml)).diagnostics();
    }

    private static Diagnostic only(List<Diagnostic> diagnostics) {
        assertThat(diagnostics).hasSize(1);
        return diagnostics.get(0);
    }
}
