package io.stretchc.compiler.check;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.Topologies;
import io.stretchc.language.diag.Code;
import io.stretchc.language.diag.Severity;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What a mirror or source needs from the topology. {@code CopyRequirementsIT} compares the rules with servers. */
class CopyRulesTest {
    private static final String API = "{ service: $JS.API.CONSUMER.>, account: APP, to: app.CONSUMER.> }";
    private static final String DELIVERY = "{ stream: feed.>, account: APP }";
    private static final String FLOW_CONTROL = "{ service: $JS.FC.>, account: APP }";
    private static final String EXTERNAL = "external: { api: app, deliver: feed }";

    private static List<Code> findings(String version, String imports, String streams) {
        String topology = """
                format: 1
                cluster: { name: C, server_version: %s }
                sites: [{ name: s, servers: [{ name: a }] }]
                accounts:
                  - { name: APP, exports: &all [{ service: ">" }, { stream: ">" }] }
                  - { name: HUB, exports: *all, imports: [<api>, <delivery>, <flow>] }
                  - { name: LAKE, imports: [%s] }
                streams: [%s]
                """.formatted(version, imports, streams)
                .replace("<api>", API)
                .replace("<delivery>", DELIVERY)
                .replace("<flow>", FLOW_CONTROL)
                .replace("<external>", EXTERNAL);
        return Topologies.codes(topology).stream()
                .filter(code -> code.name().startsWith("ST") || code.severity() == Severity.ERROR)
                .toList();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            0 | <api>, <delivery>, <flow> | sources: [{ name: S, filter_subject: a.>, <external> }]
            2 | <api> | mirror: { name: S, <external> }
            1 | <api>, <delivery>, <flow> | mirror: { name: S, external: { api: app } }
            1 | <api>, <delivery>, { service: $JS.FC.OTHER.>, account: APP } | mirror: { name: S, <external> }
            1 | <api>, <flow>, { stream: feed.M.*, account: APP } | sources: [{ name: S, <external> }]
            1 | <api>, <flow>, { stream: feed.>, account: APP, to: in.> } | mirror: { name: S, <external> }
            1 | <delivery>, <flow>, { service: $JS.API.CONSUMER.>, account: APP, to: app.> } | mirror: { name: S, <external> }
            0 | <delivery>, <flow>, { service: $JS.API.CONSUMER.CREATE.*, account: APP, to: app.CONSUMER.CREATE.$1 } | mirror: { name: S, <external> }
            1 | <delivery>, <flow>, { service: $JS.API.CONSUMER.CREATE.*, account: APP, to: app.CONSUMER.CREATE.$1 } | mirror: { name: S, filter_subject: a, <external> }
            0 | { service: app.>, account: HUB }, { stream: feed.>, account: HUB }, { service: $JS.FC.>, account: HUB } | mirror: { name: S, <external> }
            1 | <api>, <delivery>, <flow> | mirror: { name: S, <external>, consumer: { name: c, deliver_subject: out } }
            0 | <delivery> | mirror: { name: S, domain: leaf }
            2 | { service: $JS.leaf.API.>, account: APP } | mirror: { name: S, domain: leaf }
            0 | <api> | mirror: { name: S, external: { api: $JS.API, deliver: feed } }
            0 | <api>], mappings: [{ subject: app.>, to: other.> } | mirror: { name: S, external: { api: app.x } }
            """)
    void eachMissingImportIsReported(int missing, String imports, String origin) {
        assertThat(findings("2.15.3", imports, "{ name: COPY, account: LAKE, " + origin + " }"))
                .isEqualTo(Collections.nCopies(missing, Code.ST114));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            ST115 | 2.15.3  | name: A, allow_msg_ttl: true | name: B, mirror: { name: A }
                  | 2.15.3  | name: A, allow_msg_ttl: true | name: B, mirror: { name: A }, allow_msg_ttl: false
                  | 2.15.3  | name: A, max_age: 1h | name: B, mirror: { name: A }
            ST115 | 2.12.15 | name: A, allow_rollup: true | name: B, sources: [{ name: A }]
                  | 2.15.3  | name: A, allow_rollup: true | name: B, sources: [{ name: A }]
            ST115 | 2.15.3  | kv: A, ttl: 1h | kv: B, mirror: { name: KV_A }, mirror_direct: true, ttl: 2h
                  | 2.15.3  | kv: A, ttl: 1h | kv: B, mirror: { name: KV_A }, mirror_direct: true, ttl: 1h
            ST115 | 2.15.3  | kv: A, limit_marker_ttl: 1m | kv: B, mirror: { name: KV_A }, mirror_direct: true
            ST106 | 2.15.3  | kv: A | kv: B, mirror: { name: KV_A }
            ST106 | 2.15.3  | kv: A | kv: B, mirror: { name: A }
            ST106 | 2.15.3  | kv: A | kv: B, sources: [{ name: KV_A, subject_transforms: [{ src: $KV.A.>, dest: $KV.C.> }] }]
            ST106 | 2.15.3  | kv: A | kv: B, mirror: { name: KV_A, domain: hub, subject_transforms: [{ src: $KV.A.>, dest: $KV.B.> }] }
                  | 2.15.3  | kv: A | kv: B, mirror: { name: KV_A, domain: hub }
            ST106 | 2.15.3  | kv: A | name: KV_B, mirror: { name: KV_A, domain: hub }, allow_rollup: true
            ST106 | 2.15.3  | object: A | object: B, mirror: { name: OBJ_A }
                  | 2.15.3  | object: A | object: B, mirror: { name: OBJ_A, subject_transforms: [{ src: $O.A.>, dest: $O.B.> }] }
            ST109 | 2.12.15 | name: A, retention: workqueue, consumers: [{ name: w }] | name: B, mirror: { name: A }
                  | 2.15.3  | name: A, retention: workqueue, consumers: [{ name: w }] | name: B, mirror: { name: A }
            ST109 | 2.15.3  | name: A, retention: workqueue, subjects: [a, b], consumers: [{ name: w, filter_subject: a }] | name: B, mirror: { name: A }
            """)
    void copyIsComparedWithItsOrigin(@Nullable Code expected, String version, String origin, String copy) {
        assertThat(findings(version, "", "{ account: APP, %s }, { account: APP, %s }".formatted(origin, copy)))
                .isEqualTo(Stream.ofNullable(expected).toList());
    }

    @Test
    void originThatOnlyAnotherAccountDeclaresNeedsExternal() {
        String copy = "{ name: COPY, account: LAKE, sources: [{ name: S }] }";
        String elsewhere = copy + ", { name: S, account: APP }";

        assertThat(findings("2.15.3", "", elsewhere)).containsExactly(Code.ST114);
        assertThat(findings("2.15.3", "", elsewhere + ", { name: S, account: LAKE }"))
                .isEmpty();
        assertThat(findings("2.15.3", "", copy)).isEmpty();
    }

    @Test
    void originIsFoundThroughTheImports() {
        String streams =
                "{ kv: A, account: APP, ttl: 1h }, { kv: A, account: LAKE, mirror: { name: KV_A, <external> } }";

        assertThat(findings("2.15.3", "<api>, <delivery>, <flow>", streams)).containsExactly(Code.ST115);
    }
}
