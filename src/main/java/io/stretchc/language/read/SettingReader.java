package io.stretchc.language.read;

import io.stretchc.language.syntax.SourceNode;
import io.stretchc.language.syntax.SourceNode.Entry;
import io.stretchc.language.syntax.SourceNode.Mapping;
import io.stretchc.language.syntax.SourceNode.Scalar;
import io.stretchc.language.syntax.SourceNode.Sequence;
import io.stretchc.language.topology.Bytes;
import io.stretchc.language.topology.Setting;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Reads the free-form nats-server settings under a key {@code extra}. */
final class SettingReader {
    private static final Pattern SIZE = Pattern.compile("\\d+([KMGT]|[KMGTkmgt][Ii]?[Bb])");

    private SettingReader() {}

    static Setting.Block readExtra(Fields parent) {
        return parent.get("extra") instanceof Mapping mapping ? readBlock(mapping) : Setting.Block.EMPTY;
    }

    /** Reads a key whose value is written like an extra setting. Returns null unless it is a list or a mapping. */
    static @Nullable Setting readSetting(Fields parent, String key) {
        SourceNode node = parent.get(key);
        return node instanceof Sequence || node instanceof Mapping ? readValue(key, node) : null;
    }

    private static Setting.Block readBlock(Mapping mapping) {
        return new Setting.Block(
                mapping.entries().stream().map(SettingReader::readEntry).toList());
    }

    private static Setting.Entry readEntry(Entry entry) {
        String name = entry.key().text();
        return new Setting.Entry(name, readValue(name, entry.value()));
    }

    private static Setting readValue(String name, SourceNode node) {
        if (node instanceof Sequence sequence) {
            return new Setting.Sequence(
                    sequence.items().stream().map(item -> readValue(name, item)).toList());
        }
        if (node instanceof Mapping mapping) {
            return readVariableOrBlock(name, mapping);
        }
        return readScalar((Scalar) node);
    }

    /** A mapping of the form <code>{ env: NAME }</code> refers to an environment variable of the server. */
    private static Setting readVariableOrBlock(String name, Mapping mapping) {
        String variable = new Fields(mapping).getString("env", "");
        if (!variable.isEmpty() && mapping.entries().size() == 1 && !Setting.Entry.hasUserKeys(name)) {
            return new Setting.Variable(variable);
        }
        return readBlock(mapping);
    }

    private static Setting readScalar(Scalar scalar) {
        return switch (scalar.kind()) {
            case BOOLEAN, INTEGER, DECIMAL -> new Setting.Literal(scalar.numberText());
            case TEXT, NULL ->
                parseSize(scalar)
                        .<Setting>map(size -> new Setting.Literal(Long.toString(size.count())))
                        .orElseGet(() -> new Setting.Text(scalar.text()));
        };
    }

    /**
     * Parses an unquoted size such as {@code 128MB}, which nats-server accepts only as a number. {@code 5m} is not a
     * size but a duration, which nats-server expects as a string.
     */
    private static Optional<Bytes> parseSize(Scalar scalar) {
        return scalar.plain() && SIZE.matcher(scalar.text()).matches() ? Bytes.parse(scalar.text()) : Optional.empty();
    }
}
