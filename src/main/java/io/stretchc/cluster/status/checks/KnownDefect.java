package io.stretchc.cluster.status.checks;

import io.stretchc.cluster.status.Invariant;
import io.stretchc.cluster.status.NextStep;
import io.stretchc.cluster.status.ProblemKind;
import io.stretchc.platform.text.Messages;
import io.stretchc.platform.text.StreamPath;
import java.util.List;
import java.util.Optional;

/**
 * A defect that the registry of repairs has found in a stream or one of its consumers. The health checks report it like
 * their own findings.
 *
 * @param consumer empty if the defect is one of the stream itself
 * @param text a sentence with the impact and the cause
 * @param commands the command lines that repair it, in order; empty if there are none
 */
public record KnownDefect(
        String account, String stream, String consumer, Invariant invariant, String text, List<String> commands) {
    void reportTo(FindingCollector findings) {
        ProblemKind kind = consumer.isEmpty() ? ProblemKind.STALE_PEER : ProblemKind.CONSUMER_NOT_INTACT;
        findings.addStreamProblem(invariant, kind, account, stream, List.of(), text);
    }

    public Optional<NextStep> nextStep() {
        String path = Messages.quote(StreamPath.of(account, stream));
        String subject = consumer.isEmpty() ? "stream " + path : "consumer " + Messages.quote(consumer) + " of " + path;
        return commands.isEmpty()
                ? Optional.empty()
                : Optional.of(new NextStep(
                        NextStep.Kind.MANUAL,
                        "To repair " + subject + ", run:",
                        String.join(" && ", commands),
                        List.of(),
                        null,
                        null));
    }
}
