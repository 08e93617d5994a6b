package io.stretchc.real;

import io.stretchc.Topologies;
import io.stretchc.compiler.compile.SettingChanges;
import io.stretchc.compiler.conf.ConfBlock;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The changes that {@link ChangeEffectsIT} makes, from {@code change-probes.txt}, whose comment describes its syntax.
 *
 * @param unmeasurable the reason for which no test can measure a key, by a pattern of keys
 */
record ChangeProbes(List<Batch> batches, Map<Pattern, String> unmeasurable) {
    private static final Pattern MACRO = Pattern.compile("<([A-Z_0-9]+)>");

    /** Gives a setting a value, or removes it if that is {@code -}. A number in the path is a position in a list. */
    record Edit(String path, String value) {
        private static Edit parse(String text) {
            String[] parts = text.split(" = ", 2);
            return new Edit(parts[0].strip(), parts[1].strip());
        }

        /** Returns the value, with the placeholders replaced; null if the setting is removed. */
        @Nullable
        Object read(UnaryOperator<String> placeholders) {
            return value.equals("-")
                    ? null
                    : SettingChanges.read("value: " + placeholders.apply(value) + "\n", "")
                            .get("value");
        }

        ConfBlock applyTo(ConfBlock configuration, UnaryOperator<String> placeholders) {
            return (ConfBlock)
                    Objects.requireNonNull(replace(configuration, List.of(path.split("\\.", -1)), read(placeholders)));
        }

        private static @Nullable Object replace(@Nullable Object parent, List<String> names, @Nullable Object value) {
            if (names.isEmpty() || (parent == null && value == null)) {
                return value;
            }
            List<String> rest = names.subList(1, names.size());
            if (parent instanceof List<?> list) {
                var items = new ArrayList<Object>(list);
                int position = Integer.parseInt(names.get(0));
                items.set(position, Objects.requireNonNull(replace(items.get(position), rest, value)));
                return items;
            }
            var block = new ConfBlock();
            if (parent instanceof ConfBlock existing) {
                block.putAll(existing);
            }
            block.compute(names.get(0), (name, old) -> replace(old, rest, value));
            return block;
        }
    }

    /**
     * A setting that takes several values in turn.
     *
     * @param row the setting in the table that gets a harmful result; null if the changes are expected to be harmless
     * @param states the edits for each value, of which the first is that of the setting itself
     */
    record Probe(@Nullable String row, List<List<Edit>> states) {
        List<Edit> state(int step) {
            return states.get(Math.min(step, states.size() - 1));
        }

        String path() {
            return states.get(0).get(0).path();
        }
    }

    /** Probes that change together, on a cluster with these options and this setup. */
    record Batch(String name, List<String> options, List<Edit> setup, List<Probe> probes) {
        @Override
        public String toString() {
            return name;
        }
    }

    static ChangeProbes read() {
        var macros = new LinkedHashMap<String, String>();
        var unmeasurable = new LinkedHashMap<Pattern, String>();
        var batches = new ArrayList<Batch>();
        Batch section = new Batch("", List.of(), List.of(), List.of());
        for (String written : Topologies.resource("real/change-probes.txt")
                .replaceAll("\n +", " ")
                .lines()
                .filter(line -> !line.isBlank() && !line.startsWith("#"))
                .toList()) {
            String line = MACRO.matcher(written)
                    .replaceAll(name -> Matcher.quoteReplacement(Objects.requireNonNull(macros.get(name.group(1)))));
            String[] words = line.split(" ", 3);
            String rest = line.substring(words[0].length()).strip();
            switch (words[0]) {
                case "define" -> macros.put(words[1], words[2]);
                case "unknown" -> unmeasurable.put(Pattern.compile(words[1]), words[2]);
                case "cluster" -> {
                    List<String> options = List.of(rest.split(" ", -1));
                    section = new Batch(words[1], options, new ArrayList<>(), new ArrayList<>());
                    batches.add(section);
                }
                case "with" -> section.setup().addAll(parseEdits(rest));
                case "change" -> section.probes().addAll(parseProbes(null, rest));
                case "alone" ->
                    batches.add(new Batch(
                            section.name() + "/" + words[1],
                            section.options(),
                            section.setup(),
                            parseProbes(words[1], words[2])));
                default -> throw new IllegalArgumentException(written);
            }
        }
        batches.removeIf(batch -> batch.probes().isEmpty());
        return new ChangeProbes(batches, unmeasurable);
    }

    private static List<Probe> parseProbes(@Nullable String row, String text) {
        Edit line = Edit.parse(text);
        boolean isOneWay = line.value().contains(" => ");
        var values = new ArrayList<>(List.of(line.value().split(" => | \\| ", -1)));
        for (int back = values.size() - 2; back >= 0 && !isOneWay; back--) {
            values.add(values.get(back));
        }
        return Stream.of(line.path().split(" ", -1))
                .map(path -> new Probe(
                        row,
                        values.stream()
                                .map(value -> parseEdits(path + " = " + value))
                                .toList()))
                .toList();
    }

    private static List<Edit> parseEdits(String text) {
        return Stream.of(text.split(" ; ", -1)).map(Edit::parse).toList();
    }
}
