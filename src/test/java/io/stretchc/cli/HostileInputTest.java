package io.stretchc.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.stretchc.Topologies;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;

/**
 * Puts hostile values into every field of the schema, and hostile keys into every mapping. Each topology must be
 * rejected with readable diagnostics, or compile to the same files as with a harmless value, except that they contain
 * the hostile value literally. {@link ConfTokens} reads the files back.
 */
@Tag("slow")
class HostileInputTest {
    /** One in this many cases runs in the gate; the profile {@code all} runs the others. */
    private static final int SAMPLE_INTERVAL = 13;

    private static final int ROTATION_INTERVAL = 11;
    private static final int LONG_TEXT_LENGTH = 20_000;
    private static final int MEGABYTE = 1_000_000;

    /** A field of a base topology. */
    private record Field(HostileBase base, String pointer) {
        Trial trial(List<String> values) {
            return new Trial(base + pointer, v -> base.checkField(pointer, v), values);
        }

        String originalValue() {
            return base.topology().at(pointer);
        }
    }

    /** Hostile texts, and the check that puts them into one field. */
    private record Trial(String name, Consumer<List<String>> check, List<String> texts) {}

    private static Stream<DynamicTest> tests(List<Trial> trials, Selection selection) {
        var tests = new ArrayList<DynamicTest>();
        int turn = 0;
        for (Trial trial : trials) {
            var share = new ArrayList<String>();
            for (String text : trial.texts) {
                if (selection.includes(turn++, SAMPLE_INTERVAL)) {
                    share.add(text);
                }
            }
            if (!share.isEmpty()) {
                tests.add(DynamicTest.dynamicTest(trial.name, () -> trial.check.accept(share)));
            }
        }
        return tests.stream();
    }

    @Test
    void theBaseTopologiesSetEveryFieldOfTheSchema() throws IOException {
        var filled = new TreeSet<String>();
        for (HostileBase base : HostileBase.all()) {
            TopologyFields.scalars(base.topology().tree()).forEach(p -> filled.add(TopologyFields.field(p)));
        }

        // a leaf cluster has no sites and no standby, and is one cluster
        filled.add("/leaf_clusters/[]/accounts/[]/mirroring");
        filled.add("/leaf_clusters/[]/accounts/[]/mappings/[]/site");
        filled.add("/leaf_clusters/[]/servers/[]/cluster");
        // reaches no compiled file; EnvironmentsTest has its unusable values
        filled.add("/extends");
        assertThat(filled).containsAll(TopologyFields.of(schema()));
    }

    @TestFactory
    @Tag("exhaustive")
    Stream<DynamicTest> aHostileValueIsRefusedOrCarriedLiterally() throws IOException {
        return tests(hostileValues(), Selection.SAMPLE);
    }

    @TestFactory
    @Tag("exhaustive")
    Stream<DynamicTest> everyRemainingHostileValueIsRefusedOrCarriedLiterally() throws IOException {
        return tests(hostileValues(), Selection.REMAINDER);
    }

    /**
     * Distributes the hostile values over the fields of each kind, such as all certificate files. Every kind gets the
     * values with syntax characters; the other values rotate between kinds.
     */
    private static List<Trial> hostileValues() throws IOException {
        var trials = new ArrayList<Trial>();
        Map<String, Predicate<String>> rules = TopologyFields.rules(schema());
        int turn = 0;
        for (List<Field> places : fieldsByKind().values()) {
            Field first = places.get(0);
            Predicate<String> schemaAccepts = rules.getOrDefault(TopologyFields.field(first.pointer), v -> true);
            List<String> values = values(first.originalValue(), turn++, schemaAccepts);
            for (int p = 0; p < places.size(); p++) {
                int from = p;
                List<String> share = Stream.iterate(
                                from, i -> i < Math.max(values.size(), from + 1), i -> i + places.size())
                        .map(i -> values.get(i % values.size()))
                        .toList();
                trials.add(places.get(p).trial(share));
            }
        }
        return trials;
    }

    @TestFactory
    Stream<DynamicTest> aHostileCharacterThatIsNotEscapedIsRefusedOrCarriedLiterally() throws IOException {
        return tests(unescapedCharacters(), Selection.SAMPLE);
    }

    @TestFactory
    @Tag("exhaustive")
    Stream<DynamicTest> everyRemainingUnescapedCharacterIsRefusedOrCarriedLiterally() throws IOException {
        return tests(unescapedCharacters(), Selection.REMAINDER);
    }

    /** Uses only a few fields, since YAML is read in the same way for all of them. */
    private static List<Trial> unescapedCharacters() throws IOException {
        HostileBase base = HostileBase.all().get(0);
        List<String> values = HostileValues.ALL.stream()
                .filter(value -> value.codePoints().anyMatch(c -> c > 0x7e))
                .map(value -> "x" + value + " y")
                .toList();
        return Stream.of("/defaults/extra/ping_interval", "/defaults/store_dir", "/streams/0/description")
                .map(pointer ->
                        new Trial(base + pointer, texts -> texts.forEach(text -> base.checkRaw(pointer, text)), values))
                .toList();
    }

    @TestFactory
    Stream<DynamicTest> aHostileKeyIsRefusedOrCarriedLiterally() throws IOException {
        return tests(hostileKeys(), Selection.SAMPLE);
    }

    @TestFactory
    @Tag("exhaustive")
    Stream<DynamicTest> everyRemainingHostileKeyIsRefusedOrCarriedLiterally() throws IOException {
        return tests(hostileKeys(), Selection.REMAINDER);
    }

    /** Free-form mappings get every hostile key; the others get a few with syntax characters. */
    private static List<Trial> hostileKeys() throws IOException {
        var trials = new ArrayList<Trial>();
        var kinds = new TreeSet<String>();
        for (HostileBase base : HostileBase.all()) {
            for (String pointer : TopologyFields.mappings(base.topology().tree())) {
                boolean free = pointer.equals("/defaults/extra") || pointer.endsWith("/metadata");
                if (free || pointer.startsWith("/defaults/extra/") || kinds.add(TopologyFields.field(pointer + "/"))) {
                    List<String> keys = free ? freeFormKeys(pointer) : HostileValues.SYNTAX.subList(0, 5);
                    trials.add(new Trial(base + pointer, k -> base.checkKeys(pointer, k), keys));
                }
            }
        }
        return trials;
    }

    /** In {@code extra}, the key {@code include} is a documented directive, so it is not carried as a key. */
    private static List<String> freeFormKeys(String pointer) {
        return HostileValues.ALL.stream()
                .filter(key -> !(pointer.endsWith("/extra") && key.equals("include")))
                .toList();
    }

    @TestFactory
    Stream<DynamicTest> aLongTextIsRefusedOrCarriedLiterally() throws IOException {
        return tests(longTexts(), Selection.SAMPLE);
    }

    @TestFactory
    @Tag("exhaustive")
    Stream<DynamicTest> everyRemainingLongTextIsRefusedOrCarriedLiterally() throws IOException {
        return tests(longTexts(), Selection.REMAINDER);
    }

    /** Repeats the original value, which is the worst case for a field with a pattern, or else another text. */
    private static List<Trial> longTexts() throws IOException {
        var trials = new ArrayList<Trial>();
        Map<String, Predicate<String>> rules = TopologyFields.rules(schema());
        int turn = 0;
        for (List<Field> places : fieldsByKind().values()) {
            Field place = places.get(0);
            boolean hasPattern = rules.containsKey(TopologyFields.field(place.pointer));
            String piece = HostileValues.PIECES.get(turn++ % HostileValues.PIECES.size());
            trials.add(place.trial(
                    List.of(HostileValues.repeated(hasPattern ? place.originalValue() : piece, LONG_TEXT_LENGTH))));
        }
        return trials;
    }

    @TestFactory
    Stream<DynamicTest> aMegabyteTextIsRefusedOrCarriedLiterally() throws IOException {
        return tests(megabytes(), Selection.SAMPLE);
    }

    @TestFactory
    @Tag("exhaustive")
    Stream<DynamicTest> everyRemainingMegabyteTextIsRefusedOrCarriedLiterally() throws IOException {
        return tests(megabytes(), Selection.REMAINDER);
    }

    /** Four texts of a megabyte, in the only field that accepts that much. */
    private static List<Trial> megabytes() throws IOException {
        Field place = new Field(HostileBase.all().get(0), "/defaults/extra/ping_interval");
        return HostileValues.PIECES.stream()
                .limit(4)
                .map(piece -> place.trial(List.of(HostileValues.repeated(piece, MEGABYTE))))
                .toList();
    }

    /** Chooses the values with syntax characters, and a share of the others that depends on the turn. */
    private static List<String> values(String original, int turn, Predicate<String> schemaAccepts) {
        var chosen = new LinkedHashSet<String>();
        for (int i = 0; i < HostileValues.ALL.size(); i++) {
            String value = HostileValues.ALL.get(i);
            boolean isSyntax = HostileValues.SYNTAX.contains(value);
            String combined = (i + turn) % 2 == 0 ? original + value : value + original;
            if (isSyntax && schemaAccepts.test(value)) {
                chosen.add(value);
            }
            if ((isSyntax && i % 2 == turn % 2 && schemaAccepts.test(combined))
                    || (i + turn) % ROTATION_INTERVAL == 0) {
                chosen.add((i + turn) % 3 == 0 ? value : combined);
            }
        }
        return List.copyOf(chosen);
    }

    /** Groups the fields by kind: the same name and the same schema rule. */
    private static Map<String, List<Field>> fieldsByKind() throws IOException {
        Map<String, String> kinds = TopologyFields.kinds(schema());
        Map<String, Map<String, Field>> all = new TreeMap<>();
        for (HostileBase base : HostileBase.all()) {
            for (String pointer : TopologyFields.scalars(base.topology().tree())) {
                String field = TopologyFields.field(pointer);
                String free = pointer.replaceFirst(".*/(extra|metadata)/.*", "$1");
                String kind = field.endsWith("*") ? free : kinds.getOrDefault(field, field);
                String place = pointer.replaceAll("/[0-9]+(?=/|$)", "/[]");
                all.computeIfAbsent(kind, k -> new LinkedHashMap<>()).putIfAbsent(place, new Field(base, pointer));
            }
        }
        var lists = new TreeMap<String, List<Field>>();
        all.forEach((kind, places) -> lists.put(kind, List.copyOf(places.values())));
        return lists;
    }

    private static JsonNode schema() throws IOException {
        return new ObjectMapper().readTree(Topologies.KEYS_FILE.toFile());
    }
}
