package io.stretchc.cluster.status;

import io.stretchc.cluster.snapshot.HaltedStream;
import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.cluster.snapshot.StreamState.Replica;
import io.stretchc.language.topology.ServerName;
import io.stretchc.platform.text.Messages;
import io.stretchc.platform.text.StreamPath;
import java.util.Comparator;
import java.util.List;
import java.util.StringJoiner;

/** Says why a {@link HaltedStream} has stopped, and how an operator revives it. */
public record HaltedStreamAdvice(HaltedStream halted) {

    /** The cause, in sentences that do not name the stream. */
    public static final String CAUSE = Messages.joinLines("""
            A client has published a message with a wrong `Nats-Expected-Last-Msg-Id`. Each replica stops at that entry of
            the Raft log, also after a restart.""");

    public String describe() {
        return Messages.format(
                "Stream `%s` rejects writes, and no plan can repair it. %s",
                StreamPath.of(stream().account(), stream().name()), CAUSE);
    }

    public Remedy remedy() {
        return Remedy.literal("Keep applications from sending that header. " + describeWayOut());
    }

    private String describeWayOut() {
        if (stream().config().isMemoryStorage()) {
            return Messages.format(
                    """
                    Do not restart %s: the messages are only in memory there. Let the consumers read what they need, then
                    delete the stream with `nats stream rm %s`, and create it again.""",
                    halted.completeServers(), DisplayedArgument.quote(stream().name()));
        }
        if (!halted.unseenPeers().isEmpty()) {
            return Messages.format(
                    """
                    The repair needs all peers of the stream. Start %s, or fail over if [it is|they are] lost. Then run
                    this command again.""", halted.unseenPeers().stream().map(peer -> peer.label()).toList());
        }
        return describeNewRaftLog();
    }

    /**
     * Peers with empty logs elect a leader only when all of them vote. A running peer with its old log would win that
     * election, so it comes first. Any peer can win, so each needs all messages.
     */
    private String describeNewRaftLog() {
        List<ServerName> order = stream().live().replicas().stream()
                .map(Replica::server)
                .filter(stream()::hasMember)
                .sorted(Comparator.comparing(halted.stopped()::contains))
                .toList();
        List<ServerName> incomplete = order.stream()
                .filter(server -> !halted.completeServers().contains(server))
                .toList();
        var text = new StringJoiner(" ");
        text.add(Messages.format("""
                Then take %s in this order, one at a time: stop the server, move %s out of its store, and start it
                again.""", order, quoteRaftLog(stream())));
        if (!incomplete.isEmpty()) {
            text.add(Messages.format(
                    """
                    %s [lacks|lack] acknowledged messages: before [it starts|they start], also move %s out, and copy
                    that directory from `%s`.""", incomplete, quoteMessages(stream()), halted.source().server()));
        }
        return text.add(Messages.joinLines("""
                        The stream then has all its messages and consumer positions. Do not scale or move it for three
                        minutes, until its servers have saved a Raft snapshot.""")).toString();
    }

    /** Says how to rebuild a replica that stops again after a restart, although another has stored the message. */
    public static String describeRebuild(StreamState stream) {
        return Messages.format("""
                It rejects the `Nats-Expected-Last-Msg-Id` of a message in its Raft log at every start. Stop the server,
                move %s and %s out of its store, and start it again. It then copies the stream from the
                leader.""", quoteRaftLog(stream), quoteMessages(stream));
    }

    private static String quoteRaftLog(StreamState stream) {
        String group = stream.live().raftGroup();
        return group == null ? "the stream's directory in `jetstream/*/_js_`" : quotePath("jetstream/*/_js_/" + group);
    }

    private static String quoteMessages(StreamState stream) {
        return quotePath("jetstream/" + stream.account() + "/streams/" + stream.name() + "/msgs");
    }

    /** A path must not be shortened, as long names are. */
    private static String quotePath(String path) {
        return "`" + Messages.escapeControls(path) + "`";
    }

    private StreamState stream() {
        return halted.stream();
    }
}
