package io.stretchc.cli;

import io.stretchc.application.session.Console;
import io.stretchc.application.session.ExitCode;
import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.compiler.resolve.ResolvedTopology;
import io.stretchc.lab.codec.LedgerCodec;
import io.stretchc.lab.ledger.Audit;
import io.stretchc.lab.ledger.AuditReport;
import io.stretchc.lab.ledger.FloorBack;
import io.stretchc.lab.ledger.Header;
import io.stretchc.lab.ledger.LedgerException;
import io.stretchc.lab.ledger.LedgerIndex;
import io.stretchc.lab.ledger.StreamAudit;
import io.stretchc.lab.ledger.StreamCopies;
import io.stretchc.lab.ledger.StreamKind;
import io.stretchc.lab.nats.CopyReader;
import io.stretchc.lab.render.AuditText;
import io.stretchc.lab.render.AuditView;
import io.stretchc.language.diag.Messages;
import io.stretchc.nats.CredentialsException;
import io.stretchc.platform.system.InputFile;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.util.ArrayList;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code stretchc lab audit}: compares what a load was promised with what every replica has. */
@Command(
        name = "audit",
        description = {
            "Read the messages of `lab load` back from every replica that can be read, and compare them"
                    + " with the ledger.",
            "Reports which acknowledged messages are lost (before, between or after those that are"
                    + " left), stored twice or never sent, which replicas differ from the leader, and which ack"
                    + " floors went back; the RPO in messages and seconds, and how long each stream acknowledged"
                    + " nothing. Ends with 3 if a promise was broken, with 6 if a stream could not be read."
        },
        footerHeading = AbstractCommand.EXAMPLES,
        footer = {
            "  stretchc lab audit topologies/stretch.yaml --ledger night.jsonl",
            "  stretchc lab audit --context local --ledger night.jsonl --format json"
        })
final class LabAuditCommand extends AbstractCommand {
    /** The time limit for reading a stream, unless the patience is longer. */
    private static final Duration ONE_READING = Duration.ofSeconds(10);

    @Mixin
    private final LabTarget target = new LabTarget();

    @Option(names = "--ledger", paramLabel = "FILE", required = true, description = "The ledger of the load.")
    private String ledgerFile;

    @Option(names = "--format", paramLabel = "F", description = "text or json (default: text).")
    private ViewFormat format = ViewFormat.text;

    @Option(
            names = "--patience",
            paramLabel = "TIME",
            converter = DurationOption.class,
            defaultValue = "20s",
            description = "How long to wait for leaders, and for replicas that are behind or differ (default:"
                    + " ${DEFAULT-VALUE}).")
    private Duration settleTimeout;

    @Override
    ExitCode run(Console console) throws QueryFault, CredentialsException {
        try {
            ResolvedTopology topology = target.topology(console);
            LedgerIndex book = book();
            Seen seen = audit(console, topology, book);
            AuditReport report = seen.report();
            if (report.elsewhere(seen.cluster())) {
                return console.end(
                        ExitCode.REFUSED,
                        "the ledger " + Messages.of(ledgerFile) + " belongs to the cluster "
                                + Messages.of(book.header().cluster()) + ", but this cluster is "
                                + Messages.of(seen.cluster())
                                + "; name the topology, the context or a server of "
                                + Messages.of(book.header().cluster()) + ".");
            }
            format.print(console, () -> AuditView.json(report), s -> AuditText.of(report, s));
            return switch (report.verdict()) {
                case KEPT -> ExitCode.OK;
                case BROKEN -> ExitCode.DIFFERENT;
                case OPEN -> ExitCode.UNREACHABLE;
            };
        } catch (LedgerException e) {
            return console.end(ExitCode.INVALID, "the ledger " + Messages.of(ledgerFile) + ": " + e.getMessage());
        }
    }

    private LedgerIndex book() throws LedgerException {
        try (InputStream in = InputFile.open(ledgerFile)) {
            return new LedgerCodec().read(in);
        } catch (IOException e) {
            throw new LedgerException("It cannot be read: " + e.getMessage() + ".");
        }
    }

    /**
     * The findings of an audit, and where they were made.
     *
     * @param cluster the name of the cluster; empty when it is not known
     */
    private record Seen(AuditReport report, String cluster) {}

    private Seen audit(Console console, @Nullable ResolvedTopology topology, LedgerIndex book)
            throws QueryFault, CredentialsException {
        LabTarget.Account account =
                target.account(console, topology, book.header().account());
        long end = System.nanoTime() + settleTimeout.toNanos();
        var copies = new ArrayList<StreamCopies>();
        try (var reader = CopyReader.connect(account.login())) {
            for (Header.Stream stream : book.header().streams()) {
                copies.add(reader.read(
                        book, stream, settleTimeout.compareTo(ONE_READING) > 0 ? settleTimeout : ONE_READING));
            }
            AuditReport report = Audit.of(book, copies);
            String cluster = reader.cluster();
            while (unsettled(report) && !report.elsewhere(cluster) && System.nanoTime() < end) {
                console.pause(Duration.ofMillis(500));
                for (int i = 0; i < copies.size(); i++) {
                    if (unsettled(report.streams().get(i))) {
                        StreamCopies again =
                                reader.read(book, book.header().streams().get(i), ONE_READING);
                        if (noWorse(again, copies.get(i))) {
                            copies.set(i, again);
                        }
                    }
                }
                report = Audit.of(book, copies);
            }
            return new Seen(Audit.of(book, CopyCounts.added(console.clock(), copies, account, topology)), cluster);
        }
    }

    /** Keeps the first reading of a stream when the second saw less, as happens while a leader is being elected. */
    private static boolean noWorse(StreamCopies again, StreamCopies before) {
        return before.leader() == null
                || (again.leader() != null
                        && again.unread().size() <= before.unread().size());
    }

    private static boolean unsettled(AuditReport report) {
        return report.streams().stream().anyMatch(LabAuditCommand::unsettled);
    }

    /** Returns whether the result may change with time: a replica catches up, a leader is elected. */
    private static boolean unsettled(StreamAudit stream) {
        return stream.leader() == null
                || !stream.behind().isEmpty()
                || !stream.divergences().isEmpty()
                || stream.floorsBack().stream().anyMatch(FloorBack::lasting)
                || (stream.unread().size() > 0 && stream.stream().kind() != StreamKind.QUEUE);
    }
}
