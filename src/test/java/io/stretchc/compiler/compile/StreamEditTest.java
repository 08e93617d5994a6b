package io.stretchc.compiler.compile;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.Topologies;
import io.stretchc.language.topology.StreamSpec;
import java.util.List;
import java.util.regex.Matcher;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which values of a stream change for a declaration, and which stay. JSON is written with single quotes here. */
class StreamEditTest {
    private static final String TRANSFORMED = "{'name':'A','subject_transforms':[{'src':'a.eu','dest':'eu'}]}";

    private static StreamSpec spec(String settings) {
        String stream = "  - { name: foo, account: APP, " + settings + " }";
        return Topologies.resolve(
                        Topologies.STRETCH.replaceAll("(?m)^  - \\{ name: foo.*$", Matcher.quoteReplacement(stream)))
                .source()
                .streams()
                .get(0);
    }

    private static String config(String fields) {
        return ("{'name':'foo'," + fields + "}").replace('\'', '"');
    }

    private static String describe(List<StreamSettingChange> changes) {
        return changes.stream()
                .map(change -> (change.setting() + " " + change.before() + " => " + change.after()).strip())
                .collect(Collectors.joining("; "))
                .replace('"', '\'');
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            'allow_direct':true | allow_direct: false | allow_direct true => false
            'compression':'s2' | compression: none | compression 's2' => 'none'
            'allow_rollup_hdrs':true | allow_rollup: false | allow_rollup_hdrs true => false
            'max_msgs':5 | max_msgs: -1 | max_msgs 5 => -1
            'max_msgs':5 | replicas: 1 | max_msgs 5 =>
            'duplicate_window':120000000000 | max_age: 30s | duplicate_window 120000000000 => 30000000000; max_age  => 30000000000
            'mirror':{'name':'A'} | mirror: { name: A }, duplicate_window: 1h, max_msgs: 5 | max_msgs  => 5
            'mirror':{'name':'A'},'duplicate_window':1000000000 | mirror: { name: A }, duplicate_window: 2s | duplicate_window 1000000000 => 2000000000
            'mirror':{'name':'A'},'duplicate_window':1000000000 | mirror: { name: A }, duplicate_window: 0 | duplicate_window 1000000000 => 0
            'metadata':{'a':'1','b':'2'} | metadata: { a: "3" } | metadata.a '1' => '3'
            'metadata':{'token':'old'} | metadata: { token: new } | metadata.token '(a secret, not shown)' => 'new'
            'sources':[{'name':'A'},{'name':'B'}] | sources: [{ name: A }] | sources.B {'name':'B'} =>
            'sources':[{'name':'A','filter_subject':'x'}] | sources: [{ name: A }] | sources.A {'name':'A','filter_subject':'x'} => {'name':'A'}
            'sources':[{'name':'A'}] | replicas: 1 | sources.A {'name':'A'} =>; subjects  => ['foo']
            'mirror':{'name':'A'},'mirror_direct':true | subjects: [a] | mirror {'name':'A'} =>; mirror_direct true => false; subjects  => ['a']
            """)
    void everyDeclaredChangeIsListedWithItsValues(String live, String declared, String changes) {
        assertThat(describe(StreamEdit.changes(config(live), spec(declared), List.of())))
                .isEqualTo(changes);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            'allow_direct':true,'compression':'s2','deny_delete':true,'allow_msg_ttl':true | replicas: 1
            'max_msgs':-1,'max_age':0 | max_msgs: 0, max_age: 0s, no_ack: false, compression: none
            'subjects':['b','a'] | subjects: [a, b]
            'republish':{'src':'>','dest':'x.>'} | republish: { dest: "x.>" }
            'metadata':{'key':'id'} | metadata: { key: id }
            'description':'ssh://git:pw@example/x' | replicas: 1
            'description':'real','metadata':{'key':'id'} | description: "(a secret, not shown)", metadata: { key: "(a secret, not shown)" }
            'sources':[{'name':'A','opt_start_time':'2026-01-01T00:00:00Z'}] | sources: [{ name: A, start_time: "2026-01-01T01:00:00.000+01:00" }]
            'sources':[{'name':'A','filter_subject':'x'},{'name':'A','filter_subject':'y'}] | sources: [{ name: A, filter_subject: y }, { name: A, filter_subject: x }]
            'sources':[{'name':'A','external':{'api':'JS.b','deliver':'d'},'consumer':{'name':'c'}}] | sources: [{ name: A }]
            'mirror':{'name':'A','external':{'api':'$JS.hub.API','deliver':'d'}} | mirror: { name: A, domain: hub }
            """)
    void equivalentOrUndeclaredSettingsCauseNoChange(String live, String declared) {
        assertThat(StreamEdit.changes(config(live), spec(declared), List.of())).isEmpty();
    }

    @Test
    void addingASourceKeepsTheTransformOfAnother() {
        String live = config("'sources':[" + TRANSFORMED + "]");

        List<StreamSettingChange> changes =
                StreamEdit.changes(live, spec("sources: [{ name: B }, { name: A }]"), List.of());

        assertThat(StreamEdit.apply(live, changes)).isEqualTo(config("'sources':[" + TRANSFORMED + ",{'name':'B'}]"));
    }

    @Test
    void emptyTransformListRemovesTheTransformsOfASource() {
        assertThat(describe(StreamEdit.changes(
                        config("'sources':[" + TRANSFORMED + "]"),
                        spec("sources: [{ name: A, subject_transforms: [] }]"),
                        List.of())))
                .isEqualTo("sources.A " + TRANSFORMED + " => {'name':'A'}");
    }

    @Test
    void settingDroppedFromTheTopologyReturnsToItsDefault() {
        StreamSpec before = spec(
                "allow_direct: true, metadata: { a: x }, sources: [{ name: A, subject_transforms: [{ src: a.eu, dest: eu }] }]");
        StreamSpec after = spec("sources: [{ name: A }]");
        String live = config(
                "'allow_direct':true,'no_ack':true,'metadata':{'a':'x','b':'y'},'sources':[" + TRANSFORMED + "]");

        assertThat(describe(StreamEdit.changes(live, after, StreamEdit.droppedSettings(before, after))))
                .isEqualTo(describe(StreamEdit.between(before, after)))
                .isEqualTo(
                        "allow_direct true => false; metadata.a 'x' =>; sources.A " + TRANSFORMED + " => {'name':'A'}");
    }

    @Test
    void thePlaceholderOfAnOlderImportIsNotSent() {
        assertThat(StreamRequest.of(
                        spec("description: '(a secret, not shown)', metadata: { key: '(a secret, not shown)' }"),
                        List.of()))
                .doesNotContain("secret");
    }

    @Test
    void valueThatIsNeitherOldNorNewIsARedactedConflict() {
        var change = new StreamSettingChange("description", "\"old\"", "\"new\"");

        assertThat(change.conflictIn(config("'description':'old'"))).isEmpty();
        assertThat(change.conflictIn(config("'description':'new'"))).isEmpty();
        assertThat(change.conflictIn(config("'description':'nats://u:pw@host'")))
                .get()
                .asString()
                .contains("`description`", "`old`", "`new`")
                .doesNotContain("pw@host");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            'deny_purge':true | allow_rollup: true | `deny_purge: true` cannot be combined with `allow_rollup_hdrs: true`
            'allow_msg_counter':true | discard: new | `discard: new` cannot be combined with `allow_msg_counter: true`
            'allow_msg_schedules':true,'allow_rollup_hdrs':true | allow_rollup: false | `allow_msg_schedules: true` requires a non-default value of `allow_rollup_hdrs`
            'sealed':true | max_age: 1h | `max_age` of a sealed stream cannot change
            """)
    void changeThatIsIncompatibleWithAnUnchangedSettingIsReported(String live, String declared, String reason) {
        List<StreamSettingChange> changes = StreamEdit.changes(config(live), spec(declared), List.of());

        assertThat(StreamUpdateRules.incompatibilities(config(live), changes)).containsExactly(reason);
    }

    @Test
    void integersMayBeDeclaredAsDecimals() {
        assertThat(spec("replicas: 3.0, max_msgs: 1e6, max_bytes: 1.5e3, first_seq: 10.00"))
                .isEqualTo(spec("replicas: 3, max_msgs: 1000000, max_bytes: 1500, first_seq: 10"));
    }
}
