package io.stretchc.recovery.run;

import static io.stretchc.recovery.run.JetStreamAnswers.LIMIT;
import static io.stretchc.recovery.run.JetStreamAnswers.MOVING;
import static io.stretchc.recovery.run.JetStreamAnswers.NO_ANSWER;
import static io.stretchc.recovery.run.JetStreamAnswers.NO_MEMBER;
import static io.stretchc.recovery.run.JetStreamAnswers.NO_REPLICA;
import static io.stretchc.recovery.run.JetStreamAnswers.NO_STREAM;
import static io.stretchc.recovery.run.JetStreamAnswers.SYSTEM;
import static io.stretchc.recovery.run.JetStreamAnswers.brief;
import static io.stretchc.recovery.run.JetStreamAnswers.is;
import static io.stretchc.recovery.run.JetStreamAnswers.reply;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.stretchc.cluster.observe.ClusterQuery;
import io.stretchc.cluster.observe.JetStreamError;
import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.ConsumerState;
import io.stretchc.cluster.snapshot.Member;
import io.stretchc.cluster.snapshot.ServerState;
import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.compiler.compile.StreamHome;
import io.stretchc.compiler.compile.StreamRequest;
import io.stretchc.language.diag.Messages;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.ServerVersion;
import io.stretchc.language.topology.StreamSpec;
import io.stretchc.language.topology.Tag;
import io.stretchc.platform.json.JsonText;
import io.stretchc.recovery.run.Call.Reply;
import io.stretchc.recovery.run.Driver.Outcome;
import io.stretchc.recovery.steps.Action;
import io.stretchc.recovery.steps.ClusterAction.AttestLost;
import io.stretchc.recovery.steps.ClusterAction.AwaitMembers;
import io.stretchc.recovery.steps.ClusterAction.AwaitMetaLeader;
import io.stretchc.recovery.steps.ClusterAction.AwaitNaturalQuorum;
import io.stretchc.recovery.steps.ClusterAction.CopyStores;
import io.stretchc.recovery.steps.ClusterAction.MoveMetaLeader;
import io.stretchc.recovery.steps.ClusterAction.RemovePeer;
import io.stretchc.recovery.steps.ClusterAction.RemovePeerId;
import io.stretchc.recovery.steps.ClusterAction.RescueQuorum;
import io.stretchc.recovery.steps.ClusterAction.TakeCensus;
import io.stretchc.recovery.steps.ClusterAction.VerifyCluster;
import io.stretchc.recovery.steps.ConfigureServer;
import io.stretchc.recovery.steps.RestartServer;
import io.stretchc.recovery.steps.RetagServer;
import io.stretchc.recovery.steps.StartServer;
import io.stretchc.recovery.steps.StopServer;
import io.stretchc.recovery.steps.StreamAction.AwaitStream;
import io.stretchc.recovery.steps.StreamAction.CreateStream;
import io.stretchc.recovery.steps.StreamAction.EditStream;
import io.stretchc.recovery.steps.StreamAction.MoveStream;
import io.stretchc.recovery.steps.StreamAction.MoveStreamLeader;
import io.stretchc.recovery.steps.StreamAction.RecreateStream;
import io.stretchc.recovery.steps.StreamAction.RemoveStreamPeer;
import io.stretchc.recovery.steps.StreamAction.RestoreStream;
import io.stretchc.recovery.steps.StreamAction.ResumeCopying;
import io.stretchc.recovery.steps.StreamAction.ScaleStream;
import io.stretchc.recovery.steps.StreamId;
import io.stretchc.recovery.steps.UpgradeServer;
import io.stretchc.release.Quorum;
import io.stretchc.release.ServerFact;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;

/**
 * The calls that actions make, for the version that runs. An action that only waits makes none.
 *
 * @param homes for each stream, the servers to which the plan moves its leader in the end
 */
record JetStreamRequests(
        Cluster cluster,
        Driver driver,
        ServerVersion version,
        List<StreamSpec> declared,
        Map<StreamId, List<ServerName>> homes,
        Set<ServerName> givenUp,
        ClusterSnapshot seen,
        Cluster.Sending sending,
        ConsumerRepairs consumerRepairs)
        implements Action.Visitor<Optional<Call>> {
    private static final String REMOVE = "$JS.API.SERVER.REMOVE";
    private static final Duration UPDATE = Duration.ofSeconds(15);
    /** Deleting a stream without a copy gets no answer, since nobody is left to answer (2.10.27, 2.12.15, 2.15.1). */
    private static final Duration DELETION = Duration.ofSeconds(1);

    private static final Duration SOON = Duration.ofMillis(250);
    private static final Duration PATIENCE = Duration.ofSeconds(5);
    private static final Duration NEVER = Duration.ofDays(1);

    private static final ObjectMapper JSON = new ObjectMapper();

    private JetStreamAnswers answers() {
        return new JetStreamAnswers(cluster);
    }

    private StreamUpdater updater() {
        return new StreamUpdater(answers(), seen);
    }

    LeaderRequests leaders() {
        return new LeaderRequests(answers(), version, homes, seen);
    }

    @Override
    public Optional<Call> takeCensus(TakeCensus action) {
        return Optional.empty();
    }

    @Override
    public Optional<Call> attestLost(AttestLost action) {
        return Optional.empty();
    }

    @Override
    public Optional<Call> awaitMetaLeader(AwaitMetaLeader action) {
        return Optional.empty();
    }

    @Override
    public Optional<Call> awaitMembers(AwaitMembers action) {
        return Optional.empty();
    }

    @Override
    public Optional<Call> awaitNaturalQuorum(AwaitNaturalQuorum action) {
        return Optional.empty();
    }

    /**
     * A stream that moves waits for its consumers (2.10.27). One whose only replica was on a server that is gone for good has lost its position, and never has a leader again: it is created anew.
     */
    @Override
    public Optional<Call> awaitStream(AwaitStream action) {
        List<ConsumerState> stuck = action.stream().in(seen).stream()
                .flatMap(s -> s.consumers().stream())
                .filter(c -> c.durable() && c.replicas() == 1 && c.members().size() > 1)
                .filter(c -> c.members().stream().anyMatch(m -> m.name() != null && givenUp.contains(m.name())))
                .filter(c -> c.away(this::answers))
                .toList();
        return consumerRepairs
                .finish(action.stream(), seen)
                .or(() -> stuck.isEmpty()
                        ? Optional.empty()
                        : Optional.of(consumerRepairs.recreate(action.stream(), stuck)));
    }

    /** Sends the settings of a stream without a leader as they are, if enough of its members answer. */
    Optional<Call> tellMembers(StreamId stream) {
        return stream.in(seen)
                .filter(s -> s.now().leader() == null
                        && s.members().stream().filter(this::answers).count()
                                >= Quorum.of(s.members().size()))
                .flatMap(s -> updater().update(stream, "as it is", has -> has));
    }

    private boolean answers(Member member) {
        return seen.members().stream().anyMatch(s -> s.peer().equals(member.peer()));
    }

    /** Gives consumers that nobody leads, or that lack replicas, groups of one member, and then new groups: their positions stay. */
    Optional<Call> leadConsumers(StreamId stream) {
        List<ConsumerState> stuck = stream.in(seen).stream()
                .flatMap(s -> s.consumers().stream())
                .filter(c -> c.leaderless(this::answers)
                        || c.lacks(stream.in(seen).orElseThrow().members().size()))
                .toList();
        return stuck.isEmpty() || consumerRepairs.isPending(stream)
                ? Optional.empty()
                : Optional.of(consumerRepairs.rescale(stream, stuck));
    }

    @Override
    public Optional<Call> verifyCluster(VerifyCluster action) {
        return Optional.empty();
    }

    @Override
    public Optional<Call> copyStores(CopyStores action) {
        return Optional.of(new Call("copy the stores of " + Messages.all(action.copies()), NEVER, () -> {
            var done = new ArrayList<String>();
            for (ServerName server : action.copies()) {
                Reply reply = driven(driver.copy(server));
                if (!reply.good()) {
                    return reply;
                }
                done.add(reply.text());
            }
            return Reply.good(String.join("\n", done));
        }));
    }

    @Override
    public Optional<Call> startServer(StartServer action) {
        return Optional.of(byDriver("start " + Messages.of(action.server()), () -> driver.start(action)));
    }

    @Override
    public Optional<Call> stopServer(StopServer action) {
        return Optional.of(byDriver("stop " + Messages.of(action.server()), () -> driver.stop(action)));
    }

    @Override
    public Optional<Call> restartServer(RestartServer action) {
        Optional<ServerState> server = seen.server(action.server());
        String run = server.map(s -> ", which runs as " + s.now().id()).orElse("");
        String what = "restart " + Messages.of(action.server()) + run;
        return leaders().off(action.server(), byDriver(what, () -> driver.restart(action, server.isPresent())));
    }

    @Override
    public Optional<Call> upgradeServer(UpgradeServer action) {
        boolean answers = seen.server(action.server()).isPresent();
        String what = "restart " + Messages.of(action.server()) + " with nats-server " + action.to();
        return leaders().off(action.server(), byDriver(what, () -> driver.upgrade(action, answers)));
    }

    private static Call byDriver(String what, Supplier<Outcome> does) {
        return new Call(what, NEVER, () -> driven(does.get()));
    }

    /**
     * Changes the file first, then reloads: by a request from 2.10 on, before that by a signal. When the server refuses the change, the file is changed back, since the server would not start with it.
     */
    @Override
    public Optional<Call> retagServer(RetagServer action) {
        String what = "tags " + Messages.all(action.tags()) + " for " + action.server();
        return seen.server(action.server())
                .map(server -> new Call(what, NEVER, () -> {
                    Reply reply = reloaded(driver.retag(action), server);
                    if (!reply.good() && !reply.passing()) {
                        driver.retag(new RetagServer(action.server(), server.tags()));
                    }
                    return reply;
                }));
    }

    /** A server that refuses the new configuration goes on with the old one. */
    @Override
    public Optional<Call> configureServer(ConfigureServer action) {
        Optional<ServerState> server = seen.server(action.server());
        String what = "new configuration for " + Messages.of(action.server()) + ", by a "
                + (action.restart() ? "restart" : "reload");
        if (action.restart()) {
            return leaders().off(action.server(), byDriver(what, () -> driver.configure(action, server.isPresent())));
        }
        return server.map(s -> new Call(what, NEVER, () -> {
            Reply reply = reloaded(driver.configure(action, true), s);
            return reply.good() || reply.passing()
                    ? reply
                    : Reply.fatal(Messages.of(action.server()) + " refuses its new configuration: "
                            + reply.text().replaceFirst("[.]$", "") + "."
                            + (driver.revert(action.server())
                                    ? " The former file is in place again."
                                    : " Put the former file back: the server may not start with the new one."));
        }));
    }

    /** Makes a server reload what the driver has written. */
    private Reply reloaded(Outcome written, ServerState server) throws QueryFault {
        if (written instanceof Outcome.ByPerson person) {
            return Reply.good(ConfigureServer.withId(
                    person.what(), String.valueOf(server.now().id())));
        }
        if (!(written instanceof Outcome.Acted acted)) {
            return driven(written);
        }
        if (!ServerFact.RELOAD_BY_REQUEST.isTrueFor(version)) {
            Reply signalled = driven(driver.reload(server.name()));
            return signalled.good() ? Reply.good(acted.what() + " " + signalled.text()) : signalled;
        }
        String reload = "$SYS.REQ.SERVER." + server.now().id() + ".RELOAD";
        Optional<String> fault = cluster.system().ask(reload, "", LIMIT) instanceof ClusterQuery.Reply.Answer answer
                ? JetStreamError.in(answer.text())
                : Optional.of("503/0 the server does not answer the request to reload");
        return fault.isEmpty() ? Reply.good(acted.what() + " It is reloaded.") : reply(fault);
    }

    private static Reply driven(Outcome outcome) {
        return outcome instanceof Outcome.Failed failed
                ? Reply.fatal(failed.why())
                : Reply.good(
                        outcome instanceof Outcome.Acted acted ? acted.what() : ((Outcome.ByPerson) outcome).what());
    }

    /** Each server answers for itself. A server that still names a leader refuses, and is asked again together with all others. */
    @Override
    public Optional<Call> rescueQuorum(RescueQuorum action) {
        String payload = "{\"quorum_needed\":" + action.quorum() + "}";
        return Optional.of(new Call("$JS.API.META.RESCUE " + payload, SOON, () -> {
            List<String> answers =
                    cluster.system().askAll("$JS.API.META.RESCUE", payload, Duration.ofMillis(500), LIMIT);
            var texts = new ArrayList<String>();
            int good = 0;
            for (String answer : answers) {
                Optional<String> fault = JetStreamError.in(answer);
                good += fault.isEmpty() ? 1 : 0;
                texts.add(fault.map(JetStreamAnswers::brief).orElseGet(() -> rescued(answer)));
            }
            String text = good + " of " + answers.size() + " that answered: "
                    + String.join("; ", texts.stream().sorted().toList());
            return good == answers.size() && good > 0 ? Reply.good(text) : Reply.passing(text);
        }));
    }

    private static String rescued(String answer) {
        JsonNode tree = JsonText.tree(answer);
        return tree.isMissingNode()
                ? "an answer that is not JSON"
                : Messages.plain(tree.path("server").asText()) + " "
                        + tree.path("prev_quorum").asInt() + "->"
                        + tree.path("new_quorum").asInt();
    }

    /** Removes by name. A group that was restarted since knows only the peer id, which is derived from the name. */
    @Override
    public Optional<Call> removePeer(RemovePeer action) {
        ObjectNode byName = JSON.createObjectNode().put("peer", action.server().text());
        return Optional.of(new Call(REMOVE + " " + action.server(), PATIENCE, () -> {
            Optional<String> fault = answers().fault(SYSTEM, REMOVE, byName.toString());
            return is(NO_MEMBER, fault) ? removed(byId(action.server().peerId())) : reply(fault);
        }));
    }

    @Override
    public Optional<Call> removePeerId(RemovePeerId action) {
        ObjectNode byId = byId(action.peer());
        return Optional.of(new Call(REMOVE + " " + byId, PATIENCE, () -> removed(byId)));
    }

    private static ObjectNode byId(String peer) {
        return JSON.createObjectNode().put("peer", "").put("peer_id", peer);
    }

    /** A peer that is not a member needs no removal. */
    private Reply removed(ObjectNode peer) throws QueryFault {
        Optional<String> fault = answers().fault(SYSTEM, REMOVE, peer.toString());
        return is(NO_MEMBER, fault) ? Reply.good(brief(fault.orElseThrow())) : reply(fault);
    }

    /**
     * Removes by name, else by peer id, which servers accept from 2.12.6 on (2.10.27 and 2.11.17: 400/10040). A server that
     * leads the stream first gives up the lead, while all members vote. Otherwise the new member, which has no message yet, takes
     * part in the election of the next leader, and can make one of a member that is behind: acknowledged messages were lost
     * (2.10.27).
     */
    @Override
    public Optional<Call> removeStreamPeer(RemoveStreamPeer action) {
        ServerName server = action.server();
        if (server != null && seen.server(server).isPresent()) {
            Optional<StreamState> stream = action.stream().in(seen);
            ServerName leads = stream.map(s -> s.now().leader()).orElse(null);
            if (leads == null) {
                return Optional.empty(); // an election is under way
            }
            if (leads.equals(server)) {
                return stream.map(s -> leaders().off(s, server));
            }
        }
        String subject = "$JS.API.STREAM.PEER.REMOVE." + action.stream().name();
        String who = action.server() == null ? action.peer() : action.server().text();
        return Optional.of(new Call(subject + " " + who, SOON.multipliedBy(4), () -> {
            String account = action.stream().account();
            Optional<String> fault = answers().fault(account, subject, peer(who));
            if (action.server() != null && is(NO_REPLICA, fault)) {
                fault = answers().fault(account, subject, peer(action.peer()));
            }
            return reply(fault);
        }));
    }

    private static String peer(String nameOrId) {
        return JSON.createObjectNode().put("peer", nameOrId).toString();
    }

    @Override
    public Optional<Call> moveStream(MoveStream action) {
        StreamId id = action.stream();
        String cancel = "$JS.API.ACCOUNT.STREAM.CANCEL_MOVE." + id.account() + "." + id.name();
        return updater()
                .update(
                        id,
                        "placement " + Messages.all(action.tags()),
                        has -> StreamRequest.placed(has, action.tags(), noted(id)))
                .map(update -> new Call(update.detail(), update.again(), () -> {
                    Reply reply = update.making().make();
                    boolean back = MOVING.matcher(reply.text()).matches()
                            && id.in(seen)
                                    .filter(s -> comesBack(s, action.tags()))
                                    .isPresent();
                    if (!back) {
                        return reply;
                    }
                    Optional<String> fault = answers().fault(SYSTEM, cancel, "", UPDATE);
                    return fault.isEmpty() ? update.making().make() : reply(fault);
                }));
    }

    @Override
    public Optional<Call> scaleStream(ScaleStream action) {
        return updater()
                .update(
                        action.stream(),
                        "replicas " + action.replicas(),
                        has -> StreamRequest.scaled(has, action.replicas(), noted(action.stream())));
    }

    private boolean noted(StreamId stream) {
        return StreamHome.noted(
                declared(stream).filter(s -> s.placement() != null).isPresent(), version);
    }

    /**
     * Returns whether a stream that is being moved is to go back to where it comes from, and its move cannot end, since it leads to
     * servers that are gone. Then that move is cancelled. Up to 2.14 this keeps the members which the move was to replace,
     * and fills up with any others (2.10.27, 2.12.15, 2.14.10), so these must be a majority. A move that can end is left
     * alone: its consumers may have moved already, and would begin anew (2.12.15).
     */
    private boolean comesBack(StreamState stream, List<String> wanted) {
        int replicas = stream.config().replicas();
        List<ServerState> answering = stream.members().stream()
                .flatMap(m -> Optional.ofNullable(m.name()).flatMap(seen::server).stream())
                .toList();
        return stream.members().size() > Math.max(replicas, answering.size())
                && answering.stream()
                                .filter(s ->
                                        !Tag.matches(s.tags(), stream.config().placementTags())
                                                && Tag.matches(s.tags(), wanted))
                                .count()
                        >= Quorum.of(replicas);
    }

    /** Deletes and creates a stream with no copy left: no update ever brings such a stream back. */
    @Override
    public Optional<Call> recreateStream(RecreateStream action) {
        String create = "$JS.API.STREAM.CREATE." + action.stream().name();
        return declared(action.stream())
                .map(spec -> StreamRequest.of(spec, action.tags()))
                .map(wanted -> afterDeletion(action.stream(), create, () -> created(action.stream(), create, wanted)));
    }

    private Reply created(StreamId stream, String create, String wanted) throws QueryFault {
        Optional<String> fault = answers().fault(stream.account(), create, wanted);
        return is(NO_ANSWER, fault) ? Reply.good(brief(fault.orElseThrow())) : reply(fault);
    }

    private Optional<StreamSpec> declared(StreamId stream) {
        return declared.stream().filter(s -> StreamId.of(s).equals(stream)).findFirst();
    }

    @Override
    public Optional<Call> createStream(CreateStream action) {
        String create = "$JS.API.STREAM.CREATE." + action.stream().name();
        return declared(action.stream())
                .map(spec -> new Call(
                        create,
                        PATIENCE,
                        () -> created(action.stream(), create, StreamRequest.of(spec, action.tags()))));
    }

    @Override
    public Optional<Call> editStream(EditStream action) {
        return declared(action.stream()).flatMap(spec -> updater().edit(action, spec));
    }

    @Override
    public Optional<Call> restoreStream(RestoreStream action) {
        String restore = "$JS.API.STREAM.RESTORE." + action.stream().name();
        return Optional.of(afterDeletion(action.stream(), restore, () -> {
            var sent = new AtomicBoolean();
            Reply given = cluster.restore(action, () -> {
                sending.begins();
                sent.set(true);
            });
            boolean good = given.good() || (given.passing() && sent.get());
            return new Reply(good, given.passing(), Messages.sentence(given.text()));
        }));
    }

    /** First deletes what is left of the stream: nothing, or part of an interrupted restore. */
    private Call afterDeletion(StreamId stream, String subject, Call.Making then) {
        String delete = "$JS.API.STREAM.DELETE." + stream.name();
        return new Call(delete + ", then " + subject, SOON.multipliedBy(4), () -> {
            Optional<String> deleted = answers().fault(stream.account(), delete, "", DELETION);
            return deleted.isEmpty() || is(NO_STREAM, deleted) ? then.make() : reply(deleted);
        });
    }

    @Override
    public Optional<Call> moveMetaLeader(MoveMetaLeader action) {
        return Optional.of(leaders().meta(action.preferred()));
    }

    @Override
    public Optional<Call> moveStreamLeader(MoveStreamLeader action) {
        return action.stream()
                .in(seen)
                .filter(s -> s.now().leader() != null)
                .map(s -> leaders().stream(s, action.preferred()));
    }

    @Override
    public Optional<Call> resumeCopying(ResumeCopying action) {
        return Optional.of(leaders().copying(action));
    }
}
