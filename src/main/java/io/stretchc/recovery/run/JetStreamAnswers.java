package io.stretchc.recovery.run;

import io.stretchc.cluster.observe.ClusterQuery;
import io.stretchc.cluster.observe.JetStreamError;
import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.language.diag.Messages;
import io.stretchc.recovery.run.Call.Reply;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Asks the JetStream API, and says what its answers mean for a call.
 *
 * <p>The errors that pass without action were all seen on real servers: 10005 right after an election (2.10.27), 10008 without a leader, 10124 and 10226 while a stream is still moving (2.12, 2.15), 10129 when it has just ended, 10202 while another member changes. Up to 2.11 an update may get no answer at all; it is carried out all the same once the new group has elected a leader.
 */
record JetStreamAnswers(Cluster cluster) {
    static final Pattern NO_MEMBER = Pattern.compile("\\d+/10044 .*", Pattern.DOTALL);
    static final Pattern NO_REPLICA = Pattern.compile("\\d+/(10040|10076) .*", Pattern.DOTALL);
    static final Pattern NO_ANSWER = Pattern.compile("503/0 no answer .*", Pattern.DOTALL);
    static final Pattern NO_STREAM = Pattern.compile("\\d+/10059 .*", Pattern.DOTALL);
    static final Pattern MOVING = Pattern.compile("\\d+/10124 .*", Pattern.DOTALL);

    /** Stands for the system account, whatever its name. */
    static final String SYSTEM = "";

    static final Duration LIMIT = Duration.ofSeconds(4);

    private static final Pattern PASSING = Pattern.compile(
            "503/\\d+ .*|\\d+/(10005|10008|10023|10074|10075|10124|10129|10202|10226) .*", Pattern.DOTALL);

    /** The error of the answer, such as {@code 400/10226 ...}; empty when there is none. */
    Optional<String> fault(String account, String subject, String payload) throws QueryFault {
        return fault(account, subject, payload, LIMIT);
    }

    Optional<String> fault(String account, String subject, String payload, Duration limit) throws QueryFault {
        return fault(in(account).ask(subject, payload, limit), limit);
    }

    ClusterQuery in(String account) throws QueryFault {
        return account.equals(SYSTEM)
                ? cluster.system()
                : cluster.account(account)
                        .orElseThrow(() ->
                                QueryFault.login("There is no login to the account " + Messages.of(account) + "."));
    }

    static Optional<String> fault(ClusterQuery.Reply reply, Duration limit) {
        if (reply instanceof ClusterQuery.Reply.Answer answer) {
            return JetStreamError.in(answer.text());
        }
        return Optional.of(
                reply instanceof ClusterQuery.Reply.NobodyThere
                        ? "503/0 no server answers such calls"
                        : "503/0 no answer within " + limit.toSeconds() + " s");
    }

    static boolean is(Pattern code, Optional<String> fault) {
        return fault.filter(f -> code.matcher(f).matches()).isPresent();
    }

    static Reply reply(Optional<String> fault) {
        if (fault.isEmpty()) {
            return Reply.good("success");
        }
        String text = brief(fault.get());
        return PASSING.matcher(fault.get()).matches() ? Reply.passing(text) : Reply.fatal(text);
    }

    /** The reply for several requests that need not all succeed. */
    static Reply anyway(List<String> faults) {
        return Reply.good(faults.isEmpty() ? "ok" : String.join("; ", faults));
    }

    static String brief(String fault) {
        return Messages.sentence(fault.length() > 300 ? fault.substring(0, 300) + "..." : fault);
    }
}
