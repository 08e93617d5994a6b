package io.stretchc.recovery.run;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.Member;
import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.language.diag.Messages;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.ServerVersion;
import io.stretchc.recovery.run.Call.Reply;
import io.stretchc.recovery.steps.StreamAction.ResumeCopying;
import io.stretchc.recovery.steps.StreamId;
import io.stretchc.release.ServerFact;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Requests that give streams and the meta group other leaders.
 *
 * @param homes for each stream, the servers to which the plan moves its leader in the end
 */
record LeaderRequests(
        JetStreamAnswers answers, ServerVersion version, Map<StreamId, List<ServerName>> homes, ClusterSnapshot seen) {
    private static final String STREAM = "$JS.API.STREAM.LEADER.STEPDOWN.";
    private static final String CONSUMER = "$JS.API.CONSUMER.LEADER.STEPDOWN.";
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final Duration ELECTION = Duration.ofMillis(800);

    Call meta(List<ServerName> preferred) {
        return stepDown(
                JetStreamAnswers.SYSTEM,
                "$JS.API.META.LEADER.STEPDOWN",
                preferred(preferred, seen.meta().members()));
    }

    Call stream(StreamState stream, List<ServerName> preferred) {
        return stepDown(stream.account(), STREAM + stream.name(), preferred(preferred, stream.members()));
    }

    /** From 2.11 on, names the new leader; before, the leader chooses any member, and is asked again. */
    private Call stepDown(String account, String subject, String leader) {
        return new Call(
                (subject + " " + leader).strip(),
                ELECTION,
                () -> JetStreamAnswers.reply(answers.fault(account, subject, leader)));
    }

    /** Takes the lead of a stream from a server that leaves it. Those come first that are to lead it in the end. */
    Call off(StreamState stream, ServerName leaves) {
        return stream(
                stream,
                Stream.concat(
                                homes.getOrDefault(StreamId.of(stream), List.of()).stream(),
                                stream.members().stream().flatMap(m -> Stream.ofNullable(m.name())))
                        .filter(n -> !n.equals(leaves))
                        .toList());
    }

    /**
     * Lets other members lead the streams of a server before it stops. A member that was restarted before may have no route
     * to the next leader for some seconds: over a distance, two servers can close each other's connection again and
     * again (2.12.8, 2.12.15). Streams go on meanwhile, as long as this server runs, and the next look shows whether
     * the new leaders keep a majority without it.
     */
    Optional<Call> off(ServerName server, Call stop) {
        List<StreamState> led = seen.streams().stream()
                .filter(s -> server.equals(s.now().leader()) && s.members().size() > 2 && reaches(s.account()))
                .toList();
        boolean member = seen.meta().members().stream().anyMatch(m -> m.is(server) && m.keepsUp());
        if (led.isEmpty() || !member) {
            return Optional.of(stop);
        }
        String streams = Messages.count(led.size(), "stream");
        return Optional.of(new Call("move the leaders of " + streams + " off " + Messages.of(server), ELECTION, () -> {
            for (StreamState stream : led) {
                Reply reply = off(stream, server).making().make();
                if (!reply.good()) {
                    return Reply.passing(reply.text());
                }
            }
            return Reply.good("moved the leaders of " + streams + " off " + Messages.of(server));
        }));
    }

    private boolean reaches(String account) {
        try {
            return answers.cluster().account(account).isPresent();
        } catch (QueryFault e) {
            return false; // the server gives up the lead by itself when it stops
        }
    }

    /**
     * Makes the leader of each copying stream step down. A fault is no problem: a stream without a leader asks its
     * origins again when it gets one. The request names the leader that the plan wants in the end, since a second
     * change of leaders right after this one would stop the copying for 5 s (2.12.15).
     */
    Call copying(ResumeCopying action) {
        return new Call(STREAM + String.join(", " + STREAM, action.copying()), ELECTION, () -> {
            var faults = new ArrayList<String>();
            for (StreamId copy : action.copyingStreams()) {
                answers.fault(copy.account(), STREAM + copy.name(), home(copy))
                        .ifPresent(f -> faults.add(copy.name() + ": " + JetStreamAnswers.brief(f)));
            }
            return JetStreamAnswers.anyway(faults);
        });
    }

    private String home(StreamId id) {
        return id.in(seen)
                .map(s -> preferred(
                        homes.getOrDefault(id, List.of()).stream()
                                .filter(h -> !h.equals(s.now().leader()))
                                .toList(),
                        s.members()))
                .orElse("");
    }

    /**
     * Lets members lead that keep up although their leader calls them behind, in each group of the stream that has too many
     * members. Across a link, while clients write, such members are always behind. nats-server 2.15 takes no member out of a
     * group until most of the others are current, so it would wait for ever (2.15.3). Empty if no group needs it, and while a
     * member still gets its messages: that, too, keeps former members, and another leader would only disturb it.
     */
    Optional<Call> elsewhere(StreamId stream) {
        var requests = new TreeMap<String, String>();
        stream.in(seen).ifPresent(s -> {
            int replicas = s.config().replicas();
            s.consumers()
                    .forEach(c -> requests.put(
                            CONSUMER + s.name() + "." + c.name(),
                            elsewhere(c.members(), c.replicas() == 0 ? replicas : c.replicas())));
            requests.put(STREAM + s.name(), elsewhere(s.members(), replicas));
        });
        requests.values().removeIf(String::isEmpty);
        return all(stream, requests);
    }

    /**
     * Lets those be elected again whose leader waits in vain until the meta leader notes its election. That can be a stream, which
     * says so, and a consumer that lacks replicas although its stream has all.
     */
    Optional<Call> anew(StreamId stream) {
        var requests = new TreeMap<String, String>();
        stream.in(seen)
                .filter(s -> ServerFact.GROUP_CHANGES_DESIRED.isTrueFor(version))
                .ifPresent(s -> {
                    int replicas = s.config().replicas();
                    if (Objects.requireNonNullElse(s.now().changing(), "").startsWith("recording leadership term")) {
                        requests.put(STREAM + s.name(), "");
                    }
                    s.consumers().stream()
                            .filter(c -> s.members().size() == replicas && c.lacks(replicas))
                            .forEach(c -> requests.put(CONSUMER + s.name() + "." + c.name(), ""));
                });
        return all(stream, requests);
    }

    private Optional<Call> all(StreamId stream, Map<String, String> requests) {
        return requests.isEmpty()
                ? Optional.empty()
                : Optional.of(new Call(String.join(", ", requests.keySet()), ELECTION, () -> {
                    var faults = new ArrayList<String>();
                    for (Map.Entry<String, String> r : requests.entrySet()) {
                        answers.fault(stream.account(), r.getKey(), r.getValue())
                                .ifPresent(f -> faults.add(JetStreamAnswers.brief(f)));
                    }
                    return JetStreamAnswers.anyway(faults);
                }));
    }

    private String elsewhere(List<Member> members, int replicas) {
        return members.size() <= replicas || !members.stream().allMatch(Member::keepsUp)
                ? ""
                : preferred(
                        members.stream()
                                .filter(m -> m.keepsUp() && !m.now().current())
                                .flatMap(m -> Stream.ofNullable(m.name()))
                                .toList(),
                        members);
    }

    private String preferred(List<ServerName> servers, List<Member> members) {
        if (!ServerFact.STEP_DOWN_NAMES_SUCCESSOR.isTrueFor(version)) {
            return "";
        }
        return servers.stream()
                .filter(s ->
                        seen.server(s).isPresent() && members.stream().anyMatch(m -> s.equals(m.name()) && m.keepsUp()))
                .findFirst()
                .map(s -> JSON.createObjectNode().put("preferred", s.text()))
                .map(server -> JSON.createObjectNode().set("placement", server).toString())
                .orElse("");
    }
}
