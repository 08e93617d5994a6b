package io.stretchc.cluster.status.checks;

import static io.stretchc.cluster.status.Invariant.IV203;
import static io.stretchc.cluster.status.checks.FindingCollector.SERVERS;
import static io.stretchc.cluster.status.checks.FindingCollector.text;

import io.stretchc.cluster.snapshot.Member;
import io.stretchc.cluster.snapshot.ServerHealth;
import io.stretchc.cluster.snapshot.ServerHealth.Failure;
import io.stretchc.cluster.snapshot.ServerState;
import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.cluster.status.Invariant;
import io.stretchc.cluster.status.ProblemKind;
import io.stretchc.language.topology.ServerName;
import io.stretchc.platform.text.Messages;
import io.stretchc.release.ServerFact;
import java.util.ArrayList;
import java.util.List;

/** Reports the errors that the servers find in their own health checks. */
public final class ServerHealthChecks {

    private static final int MAX_QUOTED_ERRORS = 3;

    private ServerHealthChecks() {}

    static void checkHealth(CheckContext context, FindingCollector findings) {
        for (ServerState server : context.membership().responding()) {
            server.stoppedReplicas().forEach(error -> reportStopped(context, server.name(), error, findings));
            checkSubscriptions(context, server, findings);
            List<String> errors = server.healthErrors().stream()
                    .filter(error -> !error.stopped() && !context.unloaded().explains(server.name(), error))
                    .map(error -> Messages.sanitizeSentence(error.text()))
                    .toList();
            if (!errors.isEmpty()) {
                findings.addClusterProblem(
                        null,
                        ProblemKind.HEALTH_CHECK_FAILS,
                        SERVERS,
                        List.of(server.name()),
                        "The health check of `%s` fails: %s.",
                        server.name(),
                        Messages.joinAbbreviated(errors, MAX_QUOTED_ERRORS, MAX_QUOTED_ERRORS));
            }
        }
        List<ServerName> unanswered = context.membership()
                .respondingNames(
                        server -> ServerHealth.UNANSWERED.equals(server.live().health()));
        if (!unanswered.isEmpty()) {
            String sentence = text("""
                    A replica that has stopped after a write error may be missed: %s did not answer the health check.""", unanswered);
            findings.addClusterProblem(null, ProblemKind.HEALTH_CHECK_FAILS, SERVERS, unanswered, "%s", sentence);
            findings.addUnknown(IV203, SERVERS, "%s", sentence);
        }
    }

    private static void checkSubscriptions(CheckContext context, ServerState server, FindingCollector findings) {
        for (ServerHealth.InactiveStream stream : ServerHealth.inactiveStreamsOf(server)) {
            findings.addStreamProblem(
                    Invariant.IV204,
                    ProblemKind.NO_LEADER,
                    stream.account(),
                    stream.stream(),
                    List.of(server.name()),
                    text("""
                    The stream rejects writes: its leader, `%s`, is not subscribed to its subjects. %s""", server.name(), explainInactivity(context, server, stream)));
        }
        ServerHealth health = server.live().health();
        if (health != null && health.subscriptionsUnknown()) {
            String sentence = text("""
                    A stream that rejects writes may be missed: `%s` did not report its subscriptions.""", server.name());
            findings.addClusterProblem(
                    null, ProblemKind.HEALTH_CHECK_FAILS, SERVERS, List.of(server.name()), "%s", sentence);
            findings.addUnknown(Invariant.IV204, SERVERS, "%s", sentence);
        }
    }

    /** Servers keep no record of an expiry or a deletion of an account, so these are only possible causes. */
    private static String explainInactivity(
            CheckContext context, ServerState leader, ServerHealth.InactiveStream stream) {
        var causes = new ArrayList<String>();
        if (context.snapshot().account(stream.account()).isPresent()) {
            causes.add("its account was renewed or restored while the server ran");
        }
        boolean hasOneReplica = context.snapshot().stream(stream.account(), stream.stream())
                .filter(state -> state.members().size() == 1)
                .isPresent();
        if (causes.isEmpty() || (hasOneReplica && !ServerFact.LAST_REPLICA_TAKES_OVER.isTrueFor(leader.version()))) {
            causes.add("it was scaled to one replica while that was a follower");
        }
        return text("On nats-server %s, that happens if %s.", leader.version(), String.join(", or if ", causes));
    }

    private static void reportStopped(
            CheckContext context, ServerName server, Failure error, FindingCollector findings) {
        String replica =
                error.consumer().isEmpty() ? "The replica" : text("The replica of consumer `%s`", error.consumer());
        String outlook = error.rejected()
                ? "It rejects the `Nats-Expected-Last-Msg-Id` of a message in its Raft log."
                : "It stays stopped until that server restarts.";
        String knownCause = context.snapshot().stream(error.account(), error.stream())
                .filter(stream -> error.consumer().isEmpty() && !error.rejected())
                .map(stream -> new KnownCauses(context).ofStoppedReplica(stream, server))
                .orElse("");
        findings.addStreamProblem(
                IV203,
                ProblemKind.REPLICA_STOPPED,
                error.account(),
                error.stream(),
                List.of(server),
                text("""
                %s on `%s` has stopped after a write error. %s The server reports: %s""", replica, server, outlook + knownCause, Messages.sanitizeSentence(error.text())));
    }

    /** Returns whether a member's replica of the stream itself has stopped. */
    public static boolean hasStopped(CheckContext context, StreamState stream, Member member) {
        return context.membership().server(member).stream()
                .flatMap(server -> server.stoppedReplicas().stream())
                .anyMatch(error -> error.isAbout(stream) && error.consumer().isEmpty());
    }
}
