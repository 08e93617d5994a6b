package io.stretchc.compiler.compile;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.stretchc.Topologies;
import io.stretchc.language.topology.StreamSpec;
import io.stretchc.platform.json.JsonText;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ConsumerEditTest {
    /** What nats-server reports for a pull consumer with explicit acks and no other setting. */
    private static final String DEFAULTS = """
            {"durable_name":"c","name":"c","deliver_policy":"all","ack_policy":"explicit","ack_wait":30000000000,
            "max_deliver":-1,"replay_policy":"instant","max_waiting":512,"max_ack_pending":1000,"num_replicas":0}""";

    private static StreamSpec stream(String consumerSettings) {
        String stream = "  - { name: foo, account: APP, consumers: [{ name: c, " + consumerSettings + " }] }";
        return Topologies.resolve(Topologies.STRETCH.replaceAll("(?m)^  - \\{ name: foo.*$", stream))
                .source()
                .streams()
                .get(0);
    }

    private static ObjectNode running(String fields) {
        ObjectNode config = StreamRequest.parse(DEFAULTS);
        return config.setAll(StreamRequest.parse("{" + fields.replace('\'', '"') + "}"));
    }

    private static List<StreamSettingChange> changes(JsonNode config, String declared) {
        StreamSpec stream = stream(declared);
        return ConsumerEdit.changes(
                config.toString(), stream, stream.consumers().get(0), List.of());
    }

    private static String names(List<StreamSettingChange> changes) {
        return changes.stream().map(StreamSettingChange::setting).collect(Collectors.joining(" "));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "'max_deliver':-1                      | max_deliver: 0, ack_wait: 0, max_ack_pending: 0",
                "'filter_subjects':['a']               | filter_subject: a",
                "'filter_subjects':['a','b']           | filter_subjects: [b, a]",
                "'sample_freq':'10'                    | sample_freq: 10%",
                "'pause_until':'2099-01-01T00:00:00Z'  | pause_until: '2099-01-01T01:00:00+01:00'",
                "'backoff':[1000],'ack_wait':1000      | backoff: [1us]",
                "'max_ack_pending':5,'num_replicas':1  | ack_policy: explicit",
                "'pause_until':'2099-01-01T00:00:00Z'  | ack_policy: explicit",
                "'metadata':{'_nats.ver':'2','a':'b'}  | metadata: { a: b }"
            })
    void equivalentAndUndeclaredValuesAreNoChange(String fields, String declared) {
        assertThat(changes(running(fields), declared)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "'ack_wait':5                          | max_deliver: 7       | ack_wait max_deliver                  | ``",
                "'max_ack_pending':1000                | max_ack_pending: -1  | max_ack_pending                       | ``",
                "'backoff':[1000,2000],'ack_wait':1000 | backoff: [2us, 1us]  | ack_wait backoff                      | ``",
                "'filter_subjects':['a','b']           | filter_subject: a    | filter_subject filter_subjects        | ``",
                "'deliver_subject':'a','max_waiting':0 | deliver_subject: b   | deliver_subject                       | ``",
                "'max_deliver':-1                      | deliver_subject: b   | deliver_subject max_waiting           | deliver_subject max_waiting",
                "'deliver_policy':'new'                | description: d       | deliver_policy description            | deliver_policy",
                "'durable_name':''                     | extra: { later: 1 }  | durable_name later                    | durable_name"
            })
    void changesAreFoundAndSomeNeedARecreation(String fields, String declared, String changed, String immutable) {
        List<StreamSettingChange> changes = changes(running(fields), declared);

        assertThat(names(changes)).isEqualTo(changed);
        assertThat(names(ConsumerEdit.findImmutable(changes))).isEqualTo(immutable);
        assertThat(changes(
                        JsonText.parseOrMissing(StreamEdit.apply(running(fields).toString(), changes)), declared))
                .isEmpty();
    }

    @Test
    void aKeyThatOnlyThePreviousTopologyHasReturnsToItsDefault() {
        StreamSpec before = stream("max_ack_pending: 5, metadata: { a: b }, extra: { later: 1 }");
        StreamSpec after = stream("ack_policy: explicit");

        List<StreamSettingChange> changes = ConsumerEdit.between(
                before.consumers().get(0),
                after,
                after.consumers().get(0),
                ConsumerEdit.droppedSettings(before, after));

        assertThat(changes)
                .containsExactly(
                        new StreamSettingChange("later", "1", ""),
                        new StreamSettingChange("max_ack_pending", "5", "1000"),
                        new StreamSettingChange("metadata.a", "\"b\"", ""));
    }

    @Test
    void aRestoredConsumerKeepsItsPositionUnlessItsDeclarationChanges() {
        ObjectNode restored = running("'deliver_policy':'new'");
        OriginalStart.startAt(restored, 41);
        OriginalStart.startAt(restored, 99);

        assertThat(names(changes(restored, "deliver_policy: new, max_deliver: 3")))
                .isEqualTo("max_deliver");
        assertThat(names(changes(restored, "deliver_policy: last"))).isEqualTo("deliver_policy opt_start_seq");
        assertThat(names(changes(restored, "deliver_policy: new, ack_policy: all")))
                .isEqualTo("ack_policy deliver_policy opt_start_seq");
    }
}
