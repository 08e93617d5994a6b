package io.stretchc.cli.lab;

import io.stretchc.application.session.Console;
import io.stretchc.application.session.ExitCode;
import io.stretchc.cli.common.AbstractCommand;
import io.stretchc.cli.common.DurationConverter;
import io.stretchc.cli.common.ViewFormat;
import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.compiler.resolve.ResolvedTopology;
import io.stretchc.lab.codec.LedgerCodec;
import io.stretchc.lab.ledger.AckFloorRegression;
import io.stretchc.lab.ledger.Audit;
import io.stretchc.lab.ledger.AuditReport;
import io.stretchc.lab.ledger.LedgerException;
import io.stretchc.lab.ledger.LedgerHeader;
import io.stretchc.lab.ledger.LedgerIndex;
import io.stretchc.lab.ledger.StreamAudit;
import io.stretchc.lab.ledger.StreamKind;
import io.stretchc.lab.ledger.StreamReplicas;
import io.stretchc.lab.nats.ReplicaReader;
import io.stretchc.lab.render.AuditText;
import io.stretchc.lab.render.AuditView;
import io.stretchc.nats.CredentialsException;
import io.stretchc.platform.system.InputFile;
import io.stretchc.platform.text.Messages;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.util.ArrayList;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code stretchc lab audit}: compares the messages that were acknowledged to {@code lab load} with every replica. */
@Command(
        name = "audit",
        description = {
            "Check that no acknowledged message of `lab load` was lost.",
            "Reads each reachable replica and compares it with the ledger. Reports lost, duplicated and"
                    + " unexpected messages, diverged replicas, and ack floors that moved backwards. For each"
                    + " stream, it shows the RPO and the longest write outage.",
            "Exits with code 3 if a guarantee was violated, and with code 6 if a stream could not be read."
        },
        footerHeading = AbstractCommand.EXAMPLES,
        footer = {
            "  stretchc lab audit topologies/stretch.yaml --ledger ledger.jsonl",
            "  stretchc lab audit --context local --ledger ledger.jsonl --format json"
        })
final class LabAuditCommand extends AbstractCommand {
    /** The timeout for reading one stream. The first read may take as long as {@code --patience} instead. */
    private static final Duration READ_TIMEOUT = Duration.ofSeconds(10);

    private static final Duration RETRY_INTERVAL = Duration.ofMillis(500);

    @Mixin
    private final LoadTargetOptions target = new LoadTargetOptions();

    @Option(names = "--ledger", paramLabel = "FILE", required = true, description = "Ledger written by `lab load`.")
    private String ledgerFile;

    @Option(names = "--format", paramLabel = "F", description = "Output format: text or json (default: text).")
    private ViewFormat format = ViewFormat.text;

    @Option(
            names = "--patience",
            paramLabel = "TIME",
            converter = DurationConverter.class,
            defaultValue = "20s",
            description =
                    "How long to wait for leader elections, and for replicas to catch up (default: ${DEFAULT-VALUE}).")
    private Duration settleTimeout;

    @Override
    protected ExitCode run(Console console) throws QueryFault, CredentialsException {
        try {
            ResolvedTopology topology = target.readTopology(console);
            LedgerIndex ledger = readLedger();
            ClusterAudit audit = audit(console, topology, ledger);
            AuditReport report = audit.report();
            if (report.isOtherCluster(audit.cluster())) {
                return console.fail(
                        ExitCode.REFUSED,
                        Messages.format("""
                    ledger `%s` was recorded on cluster `%s`, not on `%s`

                    Pass the topology, context or server of the cluster that it was recorded on.""", ledgerFile, ledger.header().cluster(), audit.cluster()));
            }
            format.print(console, () -> AuditView.json(report), s -> AuditText.of(report, s));
            return switch (report.verdict()) {
                case PASSED -> ExitCode.OK;
                case VIOLATED -> ExitCode.DIFFERENT;
                case INCONCLUSIVE -> ExitCode.UNREACHABLE;
            };
        } catch (LedgerException e) {
            return console.fail(
                    ExitCode.INVALID, "cannot read ledger " + Messages.quote(ledgerFile) + "\n\n" + e.getMessage());
        }
    }

    private LedgerIndex readLedger() throws LedgerException {
        try (InputStream in = InputFile.open(ledgerFile)) {
            LedgerIndex ledger = new LedgerCodec().read(in);
            if (!ledger.applicationEntries().isEmpty()) {
                throw new LedgerException(
                        "It is that of a drill's applications, whose report has its audit. Pass a ledger of `stretchc lab load`.");
            }
            return ledger;
        } catch (IOException e) {
            throw new LedgerException("Cause: " + e.getMessage() + ".");
        }
    }

    /**
     * An audit report, and the cluster that was audited.
     *
     * @param cluster the name of the cluster; empty if it is unknown
     */
    private record ClusterAudit(AuditReport report, String cluster) {}

    /** Reads all streams, and then rereads the unsettled ones until they settle or the timeout expires. */
    private ClusterAudit audit(Console console, @Nullable ResolvedTopology topology, LedgerIndex ledger)
            throws QueryFault, CredentialsException {
        LoadTargetOptions.Account account =
                target.chooseAccount(console, topology, ledger.header().account());
        long deadline = System.nanoTime() + settleTimeout.toNanos();
        Duration firstReadTimeout = settleTimeout.compareTo(READ_TIMEOUT) > 0 ? settleTimeout : READ_TIMEOUT;
        var replicas = new ArrayList<StreamReplicas>();
        try (var reader = ReplicaReader.connect(account.settings())) {
            for (LedgerHeader.Stream stream : ledger.header().streams()) {
                replicas.add(reader.read(ledger, stream, firstReadTimeout));
            }
            AuditReport report = Audit.of(ledger, replicas);
            String cluster = reader.cluster();
            while (isUnsettled(report) && !report.isOtherCluster(cluster) && System.nanoTime() < deadline) {
                console.pause(RETRY_INTERVAL);
                for (int i = 0; i < replicas.size(); i++) {
                    if (isUnsettled(report.streams().get(i))) {
                        StreamReplicas reread =
                                reader.read(ledger, ledger.header().streams().get(i), READ_TIMEOUT);
                        if (isAtLeastAsComplete(reread, replicas.get(i))) {
                            replicas.set(i, reread);
                        }
                    }
                }
                report = Audit.of(ledger, replicas);
            }
            return new ClusterAudit(
                    Audit.of(ledger, ReplicaCounts.addReportedCounts(console.clock(), replicas, account, topology)),
                    cluster);
        }
    }

    /** Returns whether a second read saw as much as the first. It may see less while a leader is being elected. */
    private static boolean isAtLeastAsComplete(StreamReplicas reread, StreamReplicas previous) {
        return previous.leader() == null
                || (reread.leader() != null
                        && reread.unread().size() <= previous.unread().size());
    }

    private static boolean isUnsettled(AuditReport report) {
        return report.streams().stream().anyMatch(LabAuditCommand::isUnsettled);
    }

    /** Returns whether the result may still change, because a replica catches up or a leader is elected. */
    private static boolean isUnsettled(StreamAudit stream) {
        return stream.leader() == null
                || !stream.behind().isEmpty()
                || !stream.divergences().isEmpty()
                || stream.ackFloorRegressions().stream().anyMatch(AckFloorRegression::isLasting)
                || (!stream.unread().isEmpty() && stream.stream().kind() != StreamKind.QUEUE);
    }
}
