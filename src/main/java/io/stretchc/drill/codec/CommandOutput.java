package io.stretchc.drill.codec;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.stretchc.codec.FormatException;
import io.stretchc.codec.KeyPolicy;
import io.stretchc.codec.RecordMapper;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** What commands print with {@code --format json}, as far as drills need it. */
public final class CommandOutput {
    private static final RecordMapper MAPPER = new RecordMapper(KeyPolicy.SPARSE);

    private CommandOutput() {}

    /** The output of {@code status}. */
    public record Status(
            @JsonProperty("state") String state,
            @JsonProperty("headline") String headline,
            @JsonProperty("next") List<NextStep> next) {
        /** The command lines that it suggests, in its order. */
        public List<String> commands() {
            return next.stream().flatMap(n -> Stream.ofNullable(n.command())).toList();
        }

        /** Everything that it suggests, in words. */
        public String advice() {
            return next.stream().map(NextStep::text).collect(Collectors.joining(" "));
        }
    }

    /** Something that {@code status} suggests. */
    public record NextStep(
            @JsonProperty("text") String text,
            @JsonProperty("command") @Nullable String command) {}

    /** The output of {@code verify}. */
    public record Verification(@JsonProperty("findings") List<Finding> findings) {}

    /** What {@code verify} found about an invariant. */
    public record Finding(
            @JsonProperty("code") String code,
            @JsonProperty("verdict") String verdict,
            @JsonProperty("evidence") String evidence) {}

    /** Reads an output; empty when the text is something else, such as a fault. */
    public static <T> Optional<T> read(Class<T> type, String text) {
        try {
            return Optional.of(MAPPER.read(MAPPER.parseObject(text), type));
        } catch (FormatException e) {
            return Optional.empty();
        }
    }

    /** Reads from the output of {@code verify} the evidence of the broken invariants, by code. */
    public static Optional<SortedMap<String, String>> readViolations(String text) {
        return read(Verification.class, text)
                .map(v -> v.findings().stream()
                        .filter(f -> f.verdict().equals("broken"))
                        .collect(Collectors.toMap(
                                Finding::code, Finding::evidence, (a, b) -> a + "; " + b, TreeMap::new)));
    }
}
