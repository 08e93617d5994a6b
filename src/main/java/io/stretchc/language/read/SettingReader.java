package io.stretchc.language.read;

import io.stretchc.language.syntax.SourceNode;
import io.stretchc.language.syntax.SourceNode.Mapping;
import io.stretchc.language.syntax.SourceNode.Scalar;
import io.stretchc.language.syntax.SourceNode.Sequence;
import io.stretchc.language.topology.Bytes;
import io.stretchc.language.topology.Setting;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Reads free-form settings. */
final class SettingReader {
    /** Settings in which the names are those of the author, so that {@code env} can be one. */
    private static final Set<String> OWN_NAMES = Set.of("mappings", "maps", "server_metadata", "headers");

    private static final Pattern SIZE = Pattern.compile("\\d+([KMGT]|[KMGTkmgt][Ii]?[Bb])");

    private SettingReader() {}

    /** The settings in a mapping; none in anything else. */
    static Setting.Block block(@Nullable SourceNode node) {
        return node instanceof Mapping m
                ? new Setting.Block(m.entries().stream()
                        .map(e -> new Setting.Named(
                                e.key().text(), setting(e.key().text(), e.value())))
                        .toList())
                : Setting.Block.EMPTY;
    }

    /**
     * Reads a setting. A value that the environment of the server has, such as a secret, is given as {@code { env: NAME }}.
     */
    private static Setting setting(String name, SourceNode node) {
        if (node instanceof Sequence sequence) {
            return new Setting.Many(
                    sequence.items().stream().map(i -> setting(name, i)).toList());
        }
        boolean reference = !OWN_NAMES.contains(name)
                && node instanceof Mapping m
                && m.entries().size() == 1
                && m.entry("env") != null;
        String variable = reference ? new Fields(node).text("env", "") : "";
        return variable.isEmpty() ? setting(node) : new Setting.Variable(variable);
    }

    private static Setting setting(@Nullable SourceNode node) {
        if (node instanceof Mapping mapping) {
            return block(mapping);
        }
        if (!(node instanceof Scalar scalar)) {
            return new Setting.Text("");
        }
        return switch (scalar.kind()) {
            case BOOLEAN, INTEGER, DECIMAL -> new Setting.Literal(scalar.numberText());
            case TEXT, NULL ->
                size(scalar)
                        .<Setting>map(b -> new Setting.Literal(Long.toString(b.count())))
                        .orElseGet(() -> new Setting.Text(scalar.text()));
        };
    }

    /**
     * A size such as {@code 128MB} without quotes. nats-server takes sizes as numbers only; {@code 5m} is a duration, which it
     * takes as text.
     */
    private static Optional<Bytes> size(Scalar scalar) {
        return scalar.plain() && SIZE.matcher(scalar.text()).matches() ? Bytes.parse(scalar.text()) : Optional.empty();
    }
}
