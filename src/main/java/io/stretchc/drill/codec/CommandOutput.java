package io.stretchc.drill.codec;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.stretchc.cluster.status.NextStep;
import io.stretchc.codec.FormatException;
import io.stretchc.codec.KeyPolicy;
import io.stretchc.codec.RecordMapper;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Reads the parts of {@code --format json} output that drills need. Unknown fields are ignored. */
public final class CommandOutput {
    private static final RecordMapper MAPPER = new RecordMapper(KeyPolicy.SPARSE);
    private static final Set<NextStep.Kind> PLAN_KINDS =
            Set.of(NextStep.Kind.PLAN, NextStep.Kind.PLAN_AWAY, NextStep.Kind.PLAN_LOST);

    private CommandOutput() {}

    /** The output of {@code status}. */
    public record Status(
            @JsonProperty("state") String state,
            @JsonProperty("headline") String headline,
            @JsonProperty("next") List<Suggestion> next) {
        public boolean isHealthy() {
            return state.equals("healthy");
        }

        /** Returns the suggested {@code plan} command lines, in the order of the output. */
        public List<String> planCommands() {
            return next.stream()
                    .filter(step -> PLAN_KINDS.contains(step.kind()))
                    .flatMap(step -> Stream.ofNullable(step.command()))
                    .toList();
        }

        /** Returns the servers for which the topology must declare a stand-in before the quorum can be restored. */
        public List<String> serversWithoutStandIn() {
            return next.stream()
                    .filter(step -> step.kind() == NextStep.Kind.DECLARE_STAND_INS)
                    .flatMap(step -> step.servers().stream())
                    .distinct()
                    .toList();
        }
    }

    /** The machine-readable fields of a {@link NextStep}. */
    public record Suggestion(
            @JsonProperty("kind") NextStep.Kind kind,
            @JsonProperty("command") @Nullable String command,
            @JsonProperty("servers") List<String> servers) {}

    /** The output of {@code verify}. */
    public record Verification(@JsonProperty("findings") List<Finding> findings) {}

    /** The result of checking one invariant. */
    public record Finding(
            @JsonProperty("code") String code,
            @JsonProperty("verdict") String verdict,
            @JsonProperty("subject") @Nullable String subject,
            @JsonProperty("evidence") String evidence) {
        /** Returns the name of the stream that this finding is about, without its account; empty for other subjects. */
        Optional<String> streamName() {
            return Optional.ofNullable(subject)
                    .filter(text -> text.startsWith("stream "))
                    .map(text -> text.substring(text.lastIndexOf('/') + 1));
        }

        boolean isViolation() {
            return verdict.equals("broken");
        }
    }

    /** Reads the output of a command; empty if the text is something else, such as an error message. */
    public static <T> Optional<T> read(Class<T> type, String text) {
        try {
            return Optional.of(MAPPER.read(MAPPER.parseObject(text), type));
        } catch (FormatException e) {
            return Optional.empty();
        }
    }

    /** Reads the output of {@code verify}, and returns the evidence of the violated invariants by code. */
    public static Optional<SortedMap<String, String>> readViolations(String text) {
        return readViolationsExcept(text, stream -> false);
    }

    /** Like {@link #readViolations}, but leaves out the findings about the streams whose names match. */
    public static Optional<SortedMap<String, String>> readViolationsExcept(
            String text, Predicate<String> isIgnoredStream) {
        return read(Verification.class, text).map(verification -> violationsOf(verification, isIgnoredStream));
    }

    /** Returns whether the text is an output of {@code verify} in which an invariant is neither violated nor unknown. */
    public static boolean holds(String text, String code) {
        List<String> verdicts = read(Verification.class, text).stream()
                .flatMap(verification -> verification.findings().stream())
                .filter(finding -> finding.code().equals(code))
                .map(Finding::verdict)
                .distinct()
                .toList();
        return verdicts.equals(List.of("holds"));
    }

    private static SortedMap<String, String> violationsOf(
            Verification verification, Predicate<String> isIgnoredStream) {
        var evidence = new TreeMap<String, Set<String>>();
        for (Finding finding : verification.findings()) {
            if (finding.isViolation()
                    && finding.streamName().filter(isIgnoredStream).isEmpty()) {
                evidence.computeIfAbsent(finding.code(), code -> new LinkedHashSet<>())
                        .add(finding.evidence());
            }
        }
        var violations = new TreeMap<String, String>();
        evidence.forEach((code, sentences) -> violations.put(code, String.join("; ", sentences)));
        return violations;
    }
}
