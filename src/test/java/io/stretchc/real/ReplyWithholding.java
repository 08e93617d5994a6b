package io.stretchc.real;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.stretchc.cluster.observe.ClusterQuery.Reply;
import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.language.topology.ServerName;
import io.stretchc.real.RecordedReplies.Filter;
import io.stretchc.real.RecordedReplies.Greetings;
import io.stretchc.real.RecordedReplies.Request;
import io.stretchc.recovery.plan.context.Lists;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Predicate;

/**
 * Withholds or denies each reply of real servers in turn. No check may then say yes if it does not with all replies.
 * The requests are those that the observer makes, so a new one is covered without a change here.
 *
 * @param <S> the result of an observation
 */
record ReplyWithholding<S>(Subject<S> subject, List<Reply> failures) {
    private static final String PING = "$SYS.REQ.SERVER.PING";

    /** No reply, and one with an error. */
    static final List<Reply> MAIN_FAILURES =
            List.of(new Reply.TimedOut(), new Reply.Answer("{\"error\":{\"code\":503,\"description\":\"denied\"}}"));

    static final List<Reply> ALL_FAILURES =
            Lists.concat(MAIN_FAILURES, List.of(new Reply.NobodyThere(), new Reply.Lost()));

    ReplyWithholding(Subject<S> subject) {
        this(subject, ALL_FAILURES);
    }

    /** What is observed and checked. */
    interface Subject<S> {
        S observe(RecordedReplies.View view) throws QueryFault;

        /** Returns the names of the checks that say yes. The complete observation decides which checks there are. */
        SortedSet<String> findPassing(S complete, S observed);

        /** Returns the one server that can tell a peer that misses the ping from one that is down. */
        default Optional<ServerName> findMetaLeader(S complete) {
            return Optional.empty();
        }
    }

    /** The observation with all replies, and the checks that it passes. */
    record Result<S>(S complete, SortedSet<String> passing) {}

    /** Records the first state that matches, and withholds its replies. */
    Result<S> withholdEach(BiConsumer<Request, ObjectNode> edit, Predicate<S> isReached) {
        RecordedReplies replies = await().until(
                        () -> new RecordedReplies(edit),
                        recorded -> observe(recorded.unfilteredView(Greetings.NONE))
                                .filter(isReached)
                                .isPresent());
        S complete = observe(replies.unfilteredView(Greetings.ALL)).orElseThrow();
        SortedSet<String> passing = subject.findPassing(complete, complete);
        Map<String, String> causesByCheck = findPassingWithoutReplies(replies, complete);
        causesByCheck.keySet().removeAll(passing);

        // A request that replaces an unanswered one is recorded later than the rest. Meanwhile the servers may have
        // written their Raft snapshot, for example, as they do once a minute.
        S afterwards =
                observe(new RecordedReplies(edit).unfilteredView(Greetings.ALL)).orElseThrow();
        causesByCheck.keySet().removeAll(subject.findPassing(complete, afterwards));
        assertThat(causesByCheck).as("checks that pass for lack of a reply").isEmpty();
        return new Result<>(complete, passing);
    }

    /** Returns each check that passes while something is withheld, with the first such failure. */
    private Map<String, String> findPassingWithoutReplies(RecordedReplies replies, S complete) {
        var checked = new HashSet<S>();
        var causesByCheck = new TreeMap<String, String>();
        listSelections(replies.requests()).forEach((name, isWithheld) -> {
            for (Reply failure : failures) {
                Filter filter = request -> Optional.of(failure).filter(reply -> isWithheld.test(request));
                for (Greetings greetings : listGreetings(replies, complete, isWithheld)) {
                    observe(replies.view(filter, greetings)).stream()
                            .filter(checked::add)
                            .flatMap(observed -> subject.findPassing(complete, observed).stream())
                            .forEach(check -> causesByCheck.putIfAbsent(check, failure + " for " + name));
                }
            }
        });
        return causesByCheck;
    }

    /** Selects each request, and since some have a substitute, also all to an endpoint, to a responder, or to both. */
    private static Map<String, Predicate<Request>> listSelections(List<Request> requests) {
        var selections = new LinkedHashMap<String, Predicate<Request>>();
        for (Request request : requests) {
            Predicate<Request> ofResponder = other -> other.responder().equals(request.responder());
            Predicate<Request> ofEndpoint = other -> other.endpoint().equals(request.endpoint());
            selections.put(request.toString(), request::equals);
            selections.put(request.endpoint(), ofEndpoint);
            selections.put(request.endpoint() + " of " + request.responder(), ofResponder.and(ofEndpoint));
            selections.put("everything of " + request.responder(), ofResponder);
            selections.put(
                    "all but the ping of " + request.responder(),
                    ofResponder.and(other -> !other.endpoint().equals(PING)));
        }
        return selections;
    }

    /** Without its greeting, only the meta leader can tell a server that misses the ping from one that is down. */
    private List<Greetings> listGreetings(RecordedReplies replies, S complete, Predicate<Request> isWithheld) {
        List<String> missingPing = replies.requests().stream()
                .filter(request -> request.endpoint().equals(PING) && isWithheld.test(request))
                .map(Request::responder)
                .toList();
        boolean leaderResponds = subject.findMetaLeader(complete)
                .filter(leader -> !missingPing.contains(leader.text()))
                .isPresent();
        return !missingPing.isEmpty() && leaderResponds
                ? List.of(Greetings.ALL, Greetings.NONE)
                : List.of(Greetings.ALL);
    }

    private Optional<S> observe(RecordedReplies.View view) {
        try {
            return Optional.of(subject.observe(view));
        } catch (QueryFault e) {
            return Optional.empty(); // The command ends with an error, and so passes nothing.
        }
    }
}
