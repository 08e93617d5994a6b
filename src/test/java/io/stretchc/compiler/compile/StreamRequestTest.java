package io.stretchc.compiler.compile;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.Topologies;
import io.stretchc.language.topology.StreamSpec;
import io.stretchc.platform.json.JsonText;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StreamRequestTest {
    private static String request(String stream, String... tags) {
        return StreamRequest.of(spec(stream), List.of(tags));
    }

    private static StreamSpec spec(String stream) {
        return Topologies.resolve(Topologies.STRETCH.replaceAll("(?m)^  - \\{ name: foo.*$", stream))
                .source()
                .streams()
                .get(0);
    }

    @Test
    void undeclaredSettingsAreOmittedFromTheRequest() {
        assertThat(request("  - { name: foo, account: APP, subjects: [\"foo.>\"], replicas: 3 }", "ha:1"))
                .isEqualTo("{\"name\":\"foo\",\"subjects\":[\"foo.>\"],\"retention\":\"limits\",\"storage\":\"file\","
                        + "\"discard\":\"old\",\"num_replicas\":3,\"placement\":{\"tags\":[\"ha:1\"]}}");
    }

    @Test
    void durationsAreSentAsNanosecondsAndSizesAsBytes() {
        assertThat(request("  - { name: foo, account: APP, subjects: [a], replicas: 1, max_age: 1h30m, max_bytes: 1KB,"
                        + " duplicate_window: 0.5s, compression: s2, allow_direct: true, metadata: { team: shop } }"))
                .contains("\"max_age\":5400000000000", "\"max_bytes\":1024", "\"duplicate_window\":500000000")
                .contains("\"compression\":\"s2\"", "\"allow_direct\":true", "\"metadata\":{\"team\":\"shop\"}")
                .doesNotContain("placement");
    }

    /**
     * The configurations are those that {@code nats kv add}, {@code nats object add} and jnats 2.26 created on
     * nats-server 2.10.27 and 2.15.3. The order of the subjects differs between the two versions.
     */
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "kv: C0|'name':'KV_C0','subjects':['$KV.C0.>'],'max_msgs_per_subject':1,'max_bytes':-1,'max_age':0,"
                        + "'max_msg_size':-1,'deny_delete':true",
                "kv: C1, description: d, history: 5, ttl: 1h, max_bytes: 1MB, max_msg_size: 1000, compression: s2"
                        + "|'name':'KV_C1','description':'d','subjects':['$KV.C1.>'],'max_msgs_per_subject':5,"
                        + "'max_bytes':1048576,'max_age':3600000000000,'max_msg_size':1000,'compression':'s2','deny_delete':true",
                "object: O1, ttl: 1h|'name':'OBJ_O1','subjects':['$O.O1.C.>','$O.O1.M.>'],'max_msgs_per_subject':-1,"
                        + "'max_bytes':-1,'max_age':3600000000000,'max_msg_size':-1,'deny_delete':false",
                "object: O1|'name':'OBJ_O1','subjects':['$O.O1.M.>','$O.O1.C.>'],'max_msgs_per_subject':-1,"
                        + "'max_bytes':-1,'max_age':0,'max_msg_size':-1,'deny_delete':false"
            })
    void declaredBucketMatchesTheStreamThatClientsCreate(String bucket, String created) {
        String config = ("{" + created
                        + ",'retention':'limits','max_consumers':-1,'max_msgs':-1,'storage':'file','discard':'new',"
                        + "'num_replicas':3,'duplicate_window':120000000000,'sealed':false,'deny_purge':false,"
                        + "'allow_rollup_hdrs':true,'allow_direct':true,'mirror_direct':false,'consumer_limits':{}}")
                .replace('\'', '"');

        assertThat(StreamEdit.changes(config, spec("  - { " + bucket + ", account: APP, replicas: 3 }"), List.of()))
                .isEmpty();
    }

    @Test
    void mirrorOfAnotherDomainHasAnExternalApiPrefixAndNoSubjects() {
        assertThat(request("  - { name: foo, account: APP, replicas: 1, mirror: { name: bar, domain: hub } }"))
                .contains("\"mirror\":{\"name\":\"bar\",\"external\":{\"api\":\"$JS.hub.API\",\"deliver\":\"\"}}")
                .doesNotContain("subjects");
    }

    /** Plans contain the request, so another order would change their ids. */
    @Test
    void settingsAreSentInAFixedOrder() {
        String stream = """
        { name: foo, account: APP, replicas: 1, description: d, subjects: [a], discard_new_per_subject: true,
        max_msgs: 1, max_bytes: 2, max_age: 3s, max_msgs_per_subject: 4, max_msg_size: 5, max_consumers: 6,
        duplicate_window: 1s, compression: s2, allow_direct: true, mirror_direct: true, allow_rollup: true,
        deny_delete: true, deny_purge: true, no_ack: true, first_seq: 7, mirror: { name: m },
        sources: [{ name: s }], republish: { dest: r }, subject_transform: { dest: t }, metadata: { k: v } }""";
        String request = request("  - " + stream.replace('\n', ' '));

        assertThat(String.join(" ", (Iterable<String>) JsonText.parseOrMissing(request)::fieldNames))
                .isEqualToIgnoringWhitespace("""
                name description subjects retention storage discard discard_new_per_subject max_msgs max_bytes max_age
                max_msgs_per_subject max_msg_size max_consumers duplicate_window compression allow_direct mirror_direct
                allow_rollup_hdrs deny_delete deny_purge no_ack first_seq mirror sources republish subject_transform
                metadata num_replicas""");
    }
}
