package io.stretchc.application.mirroring;

import io.stretchc.application.session.Console;
import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.cluster.observe.messages.RawMessage;
import io.stretchc.cluster.snapshot.SequenceSet;
import io.stretchc.language.topology.SiteName;
import io.stretchc.nats.JnatsRawStream;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.mirroring.MessageArchive;
import io.stretchc.recovery.steps.StreamId;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.stream.Collectors;

/** Reads messages from the live clusters into {@link MessageFiles}. */
final class LiveMessageArchive implements MessageArchive {
    /** A part is in memory until it is written. */
    private static final int MAX_CONCURRENT_PARTS = 4;

    private final Console console;
    private final SiteConnections connections;
    private final MessageFiles files;
    private final Semaphore parts = new Semaphore(MAX_CONCURRENT_PARTS);

    LiveMessageArchive(Console console, SiteConnections connections, String cluster) {
        this.console = console;
        this.connections = connections;
        this.files = new MessageFiles(console.environment(), cluster);
    }

    @Override
    public Optional<Part> saveNewest(SiteName site, StreamId stream, SequenceSet messages, long minBytes)
            throws QueryFault, Unwritable {
        var source = new JnatsRawStream(connections.accounts(site).client(stream.account()), stream.name());
        parts.acquireUninterruptibly();
        try {
            List<RawMessage> newest = source.readNewest(messages, minBytes);
            if (newest.isEmpty()) {
                return Optional.empty();
            }
            return Optional.of(new Part(
                    newest.get(0).sequence(),
                    newest.size(),
                    newest.stream().map(RawMessage::subject).collect(Collectors.toSet()),
                    files.write(stream, newest).toString()));
        } finally {
            parts.release();
        }
    }

    @Override
    public synchronized void announce(StreamId stream, List<Part> saved) {
        String file = saved.get(0).file();
        console.say(Messages.format(
                "Saved %s [message|messages] of `%s`, whose deletion no second replica confirms, in %s [file|files]: %s",
                saved.stream().mapToLong(Part::messages).sum(),
                stream,
                saved.size(),
                Messages.escapeControls(
                        saved.size() == 1 ? file : String.valueOf(Path.of(file).getParent()))));
    }
}
