package io.stretchc.cluster.status.assessment;

import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.status.DisplayedArgument;
import io.stretchc.cluster.status.DisplayedNames;
import io.stretchc.cluster.status.Instruction.Nats;
import io.stretchc.cluster.status.NextStep;
import io.stretchc.cluster.status.Problem;
import io.stretchc.cluster.status.ProblemKind;
import io.stretchc.platform.text.Messages;
import io.stretchc.release.ServerFact;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/** Says how to make accounts usable again, or to remove their streams. Both need only the system account. */
record AccountAdvisor(ClusterSnapshot snapshot, List<Problem> problems) {
    private static final Nats PUSH = Nats.of("request", "'$SYS.REQ.CLAIMS.UPDATE'", "--force-stdin", "< account.jwt");

    private static final Set<ProblemKind> STOPPED =
            Set.of(ProblemKind.ACCOUNT_DELETED, ProblemKind.ACCOUNT_NOT_LOADED, ProblemKind.ACCOUNT_WITHOUT_JETSTREAM);

    List<NextStep> steps() {
        List<Problem> expired = matching(Set.of(ProblemKind.ACCOUNT_EXPIRED));
        List<Problem> stopped = matching(STOPPED);
        var steps = new ArrayList<NextStep>();
        if (!expired.isEmpty()) {
            steps.add(NextStep.runNats(Messages.format("""
                Renew %s before any server restarts: issue a JWT with a later expiry, and push it as a user of the
                system account, with `nsc push` or:""", describe(expired)), PUSH));
            if (!snapshot.oldestVersion()
                    .map(ServerFact.STREAMS_SURVIVE_EXPIRY::isTrueFor)
                    .orElse(true)) {
                steps.add(NextStep.manual(Messages.joinLines("""
                    After the renewal, restart all servers, one at a time. On this version of nats-server, the streams
                    of an account that had expired may accept no writes before that.""")));
            }
        } else if (Problem.containsKind(problems, ProblemKind.ACCOUNT_EXPIRY_WARNING)) {
            steps.add(NextStep.runNats(Messages.joinLines("""
                Renew the accounts that expire soon: issue a JWT with a later expiry, and push it as a user of the
                system account, with `nsc push` or:"""), PUSH));
        }
        if (!stopped.isEmpty()) {
            steps.add(NextStep.runNats(Messages.format("""
                To keep the streams of %s, push a valid JWT that enables JetStream, as a user of the system account.
                Then restart all servers, one at a time: the streams accept no writes before that. Push it with
                `nsc push` or:""", describe(stopped)), PUSH));
            Problem first = stopped.get(0);
            steps.add(NextStep.runNats(
                    Messages.format("""
                        If the streams of account `%s` are no longer needed, delete them and their messages for
                        good, as a user of the system account:""", first.accountName()),
                    Nats.of("request", DisplayedArgument.quote("$JS.API.ACCOUNT.PURGE." + first.account()), "''")));
        }
        return steps;
    }

    private List<Problem> matching(Set<ProblemKind> kinds) {
        return problems.stream().filter(p -> kinds.contains(p.kind())).toList();
    }

    private static String describe(List<Problem> ofAccounts) {
        return DisplayedNames.list(
                "account",
                ofAccounts.stream().map(Problem::accountName).sorted().toList());
    }
}
