package io.stretchc.cli.lab;

import io.stretchc.application.lab.LoadSites;
import io.stretchc.application.lab.LoadStreams;
import io.stretchc.application.lab.MirroredLoadStreams;
import io.stretchc.application.session.CommandExitException;
import io.stretchc.application.session.Console;
import io.stretchc.application.session.ExitCode;
import io.stretchc.cli.common.AbstractCommand;
import io.stretchc.cli.common.DurationConverter;
import io.stretchc.cli.common.OptionChecks;
import io.stretchc.cli.common.UsageException;
import io.stretchc.compiler.mirroring.MirroredTopology;
import io.stretchc.compiler.resolve.ResolvedTopology;
import io.stretchc.lab.ledger.LoadCounts;
import io.stretchc.lab.ledger.StreamKind;
import io.stretchc.lab.load.LedgerFile;
import io.stretchc.lab.load.Load;
import io.stretchc.lab.load.LoadProgress;
import io.stretchc.lab.load.LoadSettings;
import io.stretchc.lab.load.LoadSite;
import io.stretchc.lab.load.LoadTransport;
import io.stretchc.lab.load.StreamSetup;
import io.stretchc.lab.nats.JnatsLoadTransport;
import io.stretchc.lab.nats.PrimaryLoadTransport;
import io.stretchc.lab.process.LabState;
import io.stretchc.language.diag.StretchcException;
import io.stretchc.language.topology.SiteName;
import io.stretchc.nats.ConnectionSettings;
import io.stretchc.platform.system.ShutdownHook;
import io.stretchc.platform.text.Messages;
import io.stretchc.platform.text.StreamPath;
import io.stretchc.render.Screen;
import io.stretchc.render.TextTable;
import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code stretchc lab load}: publishes messages at a steady rate, and records the outcome of each in a ledger. */
@Command(
        name = "load",
        description = {
            "Publish messages, and record every ack in a ledger.",
            "Each site has its own publishers, which prefer that site's servers. Creates these streams if"
                    + " they are missing: LOAD_R1, LOAD_R3, KV_LOAD (a key-value bucket) and LOAD_WQ (a work queue)."
                    + " Ctrl-C stops the load and completes the ledger. Then run `lab audit` to check for lost"
                    + " messages.",
            "With mirrored clusters, the clients follow the primary, and use the declared streams that are mirrored."
        },
        footerHeading = AbstractCommand.EXAMPLES,
        footer = {
            "  stretchc lab load topologies/stretch.yaml --for 1m --rate 500 --ledger ledger.jsonl",
            "  stretchc lab load topologies/stretch.yaml --streams r3,kv --tag ha:1 --stream foo",
            "  stretchc lab audit topologies/stretch.yaml --ledger ledger.jsonl"
        })
final class LabLoadCommand extends AbstractCommand {
    /** How long a message is retried. */
    private static final Duration RETRY_TIMEOUT = Duration.ofSeconds(60);

    private static final Duration SHUTDOWN_TIMEOUT = Duration.ofSeconds(30);

    @Mixin
    private final LoadTargetOptions target = new LoadTargetOptions();

    @Option(
            names = "--for",
            paramLabel = "TIME",
            converter = DurationConverter.class,
            defaultValue = "30s",
            description = "How long to publish, such as 30s or 5m (default: ${DEFAULT-VALUE}).")
    private Duration duration;

    @Option(
            names = "--rate",
            paramLabel = "N",
            description = "Total messages published per second (default: ${DEFAULT-VALUE}).")
    private int rate = 300;

    @Option(names = "--ledger", paramLabel = "FILE", description = "Ledger file to create (default: load-RUN.jsonl).")
    private @Nullable Path ledgerFile;

    @Option(
            names = "--writers",
            paramLabel = "N",
            description = "Publishers per site and stream (default: ${DEFAULT-VALUE}).")
    private int writers = 1;

    @Option(
            names = "--streams",
            paramLabel = "KINDS",
            split = ",",
            defaultValue = "r1,r3,kv,wq",
            description = "Built-in streams to publish to: r1, r3, kv, wq, or none (default: ${DEFAULT-VALUE}).")
    private List<String> builtInStreams;

    @Option(names = "--stream", paramLabel = "NAME", description = "Also publish to this existing stream. Repeatable.")
    private List<String> existingStreams = List.of();

    @Option(
            names = "--tag",
            paramLabel = "TAG",
            description = "Placement tag for the streams that it creates. Repeatable.")
    private List<String> tags = List.of();

    @Option(
            names = "--deadline",
            paramLabel = "TIME",
            converter = DurationConverter.class,
            defaultValue = "2s",
            description = "Ack timeout of each publish (default: ${DEFAULT-VALUE}).")
    private Duration ackTimeout;

    @Option(
            names = "--drain",
            paramLabel = "TIME",
            converter = DurationConverter.class,
            defaultValue = "60s",
            description = "How long to wait for pending acks at the end (default: ${DEFAULT-VALUE}).")
    private Duration drainTimeout;

    @Override
    protected ExitCode run(Console console) throws StretchcException {
        checkUsage();
        String runId = Long.toString(InstantSource.system().millis(), 36);
        Path file = Objects.requireNonNullElse(ledgerFile, Path.of("load-" + runId + ".jsonl"));
        try {
            ResolvedTopology topology = target.readTopology(console);
            return topology != null && topology.isMirrored()
                    ? loadPrimary(
                            console, MirroredTopology.of(topology.source()).orElseThrow(), runId, file)
                    : loadCluster(console, topology, runId, file);
        } catch (FileAlreadyExistsException e) {
            return console.fail(
                    ExitCode.INVALID,
                    "ledger " + Messages.quote(file)
                            + " already exists\n\n"
                            + "Each run needs a new ledger. Pass another file name with `--ledger`.");
        } catch (IOException e) {
            throw CommandExitException.cannotWrite(file, e);
        }
    }

    private void checkUsage() {
        OptionChecks.requireInRange("--rate", rate, 1, 100_000);
        OptionChecks.requireInRange("--writers", writers, 1, 200);
        for (String kind : builtInStreams) {
            if (!LoadStreams.KINDS.contains(kind) && !kind.equals("none")) {
                throw new UsageException(
                        "invalid value " + Messages.quote(kind) + " for --streams: expected r1, r3, kv, wq or none");
            }
        }
        if (chooseStreams(null).isEmpty()) {
            throw new UsageException("no stream to publish to: pass --streams or --stream");
        }
    }

    private ExitCode loadCluster(Console console, @Nullable ResolvedTopology topology, String runId, Path file)
            throws StretchcException, IOException {
        LoadTargetOptions.Account account = target.chooseAccount(console, topology, null);
        Optional<LabState> lab = target.findLab(console, topology);
        LoadSettings plan = settings(
                runId, account.name(), LoadSites.of(lab, topology, account.settings()), chooseStreams(topology));
        return runLoad(console, plan, JnatsLoadTransport.connect(account.settings(), runId), file);
    }

    private ExitCode loadPrimary(Console console, MirroredTopology topology, String runId, Path file)
            throws StretchcException, IOException {
        if ((isGiven("--streams") && !builtInStreams.equals(List.of("none"))) || !tags.isEmpty()) {
            throw new UsageException("""
                    the built-in streams cannot be used with mirrored clusters: only declared streams have mirrors

                    Omit `--streams` and `--tag`. To publish to one cluster, add `--in-site`.""");
        }
        SortedMap<SiteName, LoadTargetOptions.Account> accounts = target.chooseAccountInSites(console, topology);
        String account = accounts.values().iterator().next().name();
        List<String> streams =
                existingStreams.isEmpty() ? MirroredLoadStreams.namesIn(topology.source(), account) : existingStreams;
        if (streams.isEmpty()) {
            throw new UsageException("no stream to publish to: the account has no mirrored stream or key-value bucket");
        }
        var credentials = new TreeMap<SiteName, ConnectionSettings>();
        accounts.forEach((site, inSite) -> credentials.put(site, inSite.settings()));
        LoadSettings plan = settings(
                runId,
                account,
                List.of(new LoadSite("primary", List.of())),
                streams.stream().distinct().map(LabLoadCommand::existingStream).toList());
        return runLoad(console, plan, PrimaryLoadTransport.connect(credentials, runId), file);
    }

    private LoadSettings settings(String runId, String account, List<LoadSite> sites, List<StreamSetup> streams) {
        return new LoadSettings(
                runId, account, sites, streams, writers, rate, duration, ackTimeout, RETRY_TIMEOUT, drainTimeout);
    }

    /** Runs the load, and closes its transport. */
    private ExitCode runLoad(Console console, LoadSettings plan, LoadTransport transport, Path file)
            throws StretchcException, IOException {
        SortedMap<String, LoadCounts> counted;
        try (transport;
                var ledger = LedgerFile.create(file)) {
            var load = new Load(plan, transport, ledger, System::nanoTime, InstantSource.system());
            Thread commandThread = Thread.currentThread();
            var onExit = new ShutdownHook(() -> stopAndAwait(load, commandThread));
            try {
                counted = load.run(progress -> {
                    ledger.flush();
                    console.waits(describeProgress(progress));
                });
            } catch (StretchcException e) {
                ledger.deleteIfEmpty(); // keeps the file if any message was sent
                throw e;
            } finally {
                onExit.close();
            }
        }
        console.say("Wrote ledger " + Messages.quote(file) + ".");
        console.print(renderCounts(plan.account(), counted, console.screen()));
        return ExitCode.OK;
    }

    /** Renders a row of counts for each stream, and the most frequent reason for refusals. */
    private static String renderCounts(String account, SortedMap<String, LoadCounts> streams, Screen screen) {
        TextTable table = screen.newTable().addRow("STREAM", "ATTEMPTS", "ACKED", "TIMED OUT", "REJECTED", "CONSUMED");
        streams.forEach((stream, counted) -> {
            var counts = Stream.of(
                    counted.attempts(), counted.acks(), counted.timeouts(), counted.refusals(), counted.consumed());
            table.addRow(Stream.concat(
                            Stream.of(Messages.sanitize(StreamPath.of(account, stream))), counts.map(String::valueOf))
                    .toArray(String[]::new));
        });
        LoadCounts total = streams.values().stream().reduce(new LoadCounts(), LoadCounts::plus);
        return table.render("")
                + total.mostFrequentRefusal()
                        .map(reason -> "Most common rejection: " + Messages.sanitize(reason) + " ("
                                + total.refusalReasons().get(reason) + " of " + total.refusals() + ")\n")
                        .orElse("");
    }

    /** Handles Ctrl-C: stops the load, and keeps the process alive until the ledger is complete. */
    private static void stopAndAwait(Load load, Thread command) {
        load.stop();
        try {
            command.join(SHUTDOWN_TIMEOUT.toMillis());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private String describeProgress(LoadProgress progress) {
        LoadCounts total = progress.total();
        return String.format(
                Locale.ROOT,
                "%s, %d sent, %d acked, %d timed out, %d rejected, %d pending",
                progress.draining()
                        ? "finishing"
                        : Math.max(0, duration.toSeconds() - progress.elapsedSeconds()) + " s left",
                total.attempts(),
                total.acks(),
                total.timeouts(),
                total.refusals(),
                progress.inFlight());
    }

    /**
     * Returns the built-in streams that {@code --streams} selects, then the existing ones that {@code --stream} names.
     */
    private List<StreamSetup> chooseStreams(@Nullable ResolvedTopology topology) {
        return Stream.concat(
                        new LoadStreams(builtInStreams, tags).in(topology).stream(),
                        existingStreams.stream().distinct().map(LabLoadCommand::existingStream))
                .toList();
    }

    private static StreamSetup existingStream(String name) {
        return new StreamSetup(
                name,
                StreamKind.LOG,
                List.of(),
                0,
                List.of(),
                null,
                /* createIfMissing= */ false,
                /* hasConsumer= */ true);
    }
}
