package io.stretchc.importer;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.stretchc.Topologies;
import io.stretchc.compiler.compile.JsonRedaction;
import io.stretchc.language.schema.JsonView;
import io.stretchc.platform.json.JsonText;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Streams and consumers from the JSON of the {@code nats} CLI, and from resources of NACK. */
class StreamDefinitionsTest {
    private final StreamDefinitions definitions = new StreamDefinitions();

    @CanIgnoreReturnValue
    private boolean add(String yaml) {
        return definitions.add("file", JsonView.of(Topologies.document(yaml).root()));
    }

    private void addResource(String kind, String spec) {
        add("{ apiVersion: jetstream.nats.io/v1beta2, kind: " + kind + ", metadata: { name: r }, spec: " + spec + " }");
    }

    /** Returns the declarations on one line, after checking that they reproduce the definitions. */
    private String declarations() {
        StreamDefinitions.Result result = definitions.toStreams("APP");
        String fragment = StreamDefinitions.toTopologyFragment(result.streams());
        assertThat(result.omissions()).isEmpty();
        assertThat(StreamFidelity.findDifferences(result.streams(), Topologies.read(fragment)))
                .isEmpty();
        return JsonText.toLine(JsonView.of(Topologies.document(fragment).root()).path("streams"))
                .replace("\"", "");
    }

    @Test
    void theInformationThatTheCliPrintsIsImportedWithoutDefaults() {
        add("""
                { stream_name: S, name: c, config: { durable_name: c, name: c, deliver_policy: all, ack_policy: none,
                  max_deliver: -1, max_waiting: 512, metadata: { _nats.ver: "2.12.15" } } }""");
        add("""
                { state: { messages: 3 }, config: { name: S, subjects: [s], retention: limits, max_msgs: -1, max_age: 60000000000,
                  duplicate_window: 60000000000, num_replicas: 3, allow_msg_ttl: true, consumer_limits: {}, later: 7 } }""");

        assertThat(declarations())
                .isEqualTo("[{name:S,account:APP,replicas:3,subjects:[s],max_age:1m,allow_msg_ttl:true,extra:{later:7},"
                        + "consumers:[{name:c,ack_policy:none}]}]");
    }

    @Test
    void resourcesGetTheDefaultsOfTheirDefinitions() {
        addResource(
                "Stream",
                "{ name: S, maxAge: 1h, allowRollup: true, republish: { source: a, destination: b }, preventDelete: true }");
        addResource(
                "Consumer",
                "{ streamName: S, durableName: c, deliverPolicy: byStartSequence, optStartSeq: 5, ackWait: 1m }");

        assertThat(declarations())
                .isEqualTo(
                        "[{name:S,account:APP,storage:memory,max_age:1h,allow_rollup_hdrs:true,republish:{src:a,dest:b},"
                                + "consumers:[{name:c,deliver_policy:by_start_sequence,opt_start_seq:5,ack_policy:none,ack_wait:1m}]}]");
    }

    @Test
    void bucketResourcesBecomeBuckets() {
        addResource("KeyValue", "{ bucket: B, history: 5, ttl: 1h, compression: true, sources: [{ name: A }] }");
        addResource("ObjectStore", "{ bucket: F, maxBytes: 1024 }");

        assertThat(declarations())
                .isEqualTo(
                        "[{kv:B,account:APP,ttl:1h,history:5,compression:s2,"
                                + "sources:[{name:KV_A,subject_transforms:[{src:$KV.A.>,dest:$KV.B.>}]}]},{object:F,account:APP,max_bytes:1KB}]");
    }

    @Test
    void whatIsNotImportedIsNamed() {
        addResource("Stream", "{ name: S, jsDomain: hub, maxAge: soon }");
        addResource("Stream", "{ name: T }");
        addResource("Consumer", "{ streamName: MISSING, durableName: c }");
        add("{ durable_name: alone, ack_policy: explicit }");

        assertThat(definitions.toStreams("APP").omissions())
                .zipSatisfy(
                        List.of("`jsDomain`", "`soon`", "`MISSING`", "`alone`"),
                        (sentence, name) -> assertThat(sentence).contains(name));
    }

    @Test
    void durationsMayBeTextAndIntegersMayHaveAnExponent() {
        add(
                "{ name: S, subjects: [s], max_age: 1h0m0s, max_bytes: 1.0e+9, consumer_limits: { inactive_threshold: 5m0s } }");
        add("{ durable_name: c, ack_policy: explicit, ack_wait: 6.0e+10, inactive_threshold: 1m0s }");

        assertThat(declarations())
                .isEqualTo(
                        "[{name:S,account:APP,subjects:[s],max_bytes:1G,max_age:1h,consumer_limits:{inactive_threshold:5m},"
                                + "consumers:[{name:c,ack_wait:1m,inactive_threshold:1m}]}]");
    }

    @Test
    void listResponsesAreImportedAndARepeatedConsumerOnlyOnce() {
        add(
                "{ type: io.nats.jetstream.api.v1.stream_list_response, streams: [{ config: { name: S, subjects: [s] } }] }");
        add(
                "{ type: io.nats.jetstream.api.v1.consumer_list_response, consumers: [{ stream_name: S, config: { durable_name: c, ack_policy: all } }] }");
        add("{ durable_name: c, ack_policy: all }");

        assertThat(declarations()).isEqualTo("[{name:S,account:APP,subjects:[s],consumers:[{name:c,ack_policy:all}]}]");
    }

    @Test
    void conflictingConsumersAndStreamsInOtherFormsAreNamed() {
        add("{ account_details: [{ stream_detail: [{ config: { name: T, retention: limits, num_replicas: 1 } }] }] }");
        add("{ name: S, subjects: [s] }");
        add("{ durable_name: c, ack_policy: all }");
        add("{ durable_name: c, ack_policy: none }");

        assertThat(definitions.toStreams("APP").omissions())
                .zipSatisfy(
                        List.of(
                                "in a form that is not imported",
                                "consumer `c` of stream `S` has an earlier, different definition"),
                        (sentence, text) -> assertThat(sentence).contains(text));
    }

    @Test
    void resourcesOfSeveralAccountsAreNotMergedSilently() {
        addResource("Stream", "{ name: S, account: shop }");
        addResource("KeyValue", "{ bucket: B, account: billing }");

        assertThat(definitions.toStreams("APP").omissions())
                .singleElement()
                .asString()
                .contains("Stream `r`, KeyValue `r`", "Import each account separately");
    }

    @Test
    void secretsAndUnknownNestedFieldsAreDifferences() {
        add(
                "{ name: S, description: 'ssh://git:pw@example/x', metadata: { token: t0ps3cret, team: shop }, mirror: { name: A, later: 1 } }");
        List<StreamConf> streams = definitions.toStreams("APP").streams();
        String fragment = StreamDefinitions.toTopologyFragment(streams);

        List<String> differences = StreamFidelity.findDifferences(streams, Topologies.read(fragment));

        assertThat(differences)
                .zipSatisfy(
                        List.of("`description`", "`metadata.token`", "`mirror`"),
                        (sentence, name) -> assertThat(sentence).contains(name));
        assertThat(fragment + differences)
                .contains("team: shop")
                .doesNotContain("t0ps3cret", "git:pw", JsonRedaction.PLACEHOLDER);
    }

    @Test
    void otherDocumentsAreLeftToTheReadersOfServers() {
        assertThat(add("{ server_name: n1, jetstream: { store_dir: /data } }")).isFalse();
        assertThat(add("{ config: { cluster: { enabled: true } } }")).isFalse();
        assertThat(add("{ name: shop, services: { nats: { image: nats } } }")).isFalse();
        assertThat(definitions.isEmpty()).isTrue();
    }
}
