package io.stretchc.cli;

import io.stretchc.application.lab.LoadSites;
import io.stretchc.application.session.CommandExitException;
import io.stretchc.application.session.Console;
import io.stretchc.application.session.ExitCode;
import io.stretchc.compiler.resolve.ResolvedTopology;
import io.stretchc.lab.ledger.Counted;
import io.stretchc.lab.ledger.StreamKind;
import io.stretchc.lab.load.LedgerFile;
import io.stretchc.lab.load.Load;
import io.stretchc.lab.load.LoadPlan;
import io.stretchc.lab.load.LoadProgress;
import io.stretchc.lab.load.StreamSetup;
import io.stretchc.lab.nats.JnatsLoadTransport;
import io.stretchc.lab.process.LabState;
import io.stretchc.language.diag.Messages;
import io.stretchc.language.diag.StretchcException;
import io.stretchc.platform.system.OnExit;
import io.stretchc.render.Columns;
import io.stretchc.render.Screen;
import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code stretchc lab load}: sends messages at a steady rate, and records in a ledger what became of each. */
@Command(
        name = "load",
        description = {
            "Send messages to streams of every kind at a steady rate, and record in a ledger what" + " became of each.",
            "The writers of each site connect to the servers of their own site first. Streams that are"
                    + " missing are created: LOAD_R1, LOAD_R3, KV_LOAD (a key-value bucket) and LOAD_WQ (a work"
                    + " queue). After Ctrl-C the load ends properly, with a complete ledger. `lab audit` then"
                    + " checks whether the cluster kept what it acknowledged."
        },
        footerHeading = AbstractCommand.EXAMPLES,
        footer = {
            "  stretchc lab load topologies/stretch.yaml --for 1m --rate 500 --ledger night.jsonl",
            "  stretchc lab load topologies/stretch.yaml --streams r3,kv --tag ha:1 --stream foo",
            "  stretchc lab audit topologies/stretch.yaml --ledger night.jsonl"
        })
final class LabLoadCommand extends AbstractCommand {
    private static final Duration GIVE_UP = Duration.ofSeconds(60);

    @Mixin
    private final LabTarget target = new LabTarget();

    @Option(
            names = "--for",
            paramLabel = "TIME",
            converter = DurationOption.class,
            defaultValue = "30s",
            description = "How long to send, such as 30s or 5m (default: ${DEFAULT-VALUE}).")
    private Duration duration;

    @Option(
            names = "--rate",
            paramLabel = "N",
            description = "Messages per second, of all writers together (default: ${DEFAULT-VALUE}).")
    private int rate = 300;

    @Option(names = "--ledger", paramLabel = "FILE", description = "The ledger, a new file (default: load-RUN.jsonl).")
    private @Nullable Path ledgerFile;

    @Option(
            names = "--writers",
            paramLabel = "N",
            description = "Writers for each site and stream (default: ${DEFAULT-VALUE}).")
    private int writers = 1;

    @Option(
            names = "--streams",
            paramLabel = "KINDS",
            split = ",",
            defaultValue = "r1,r3,kv,wq",
            description = "Its own streams: r1, r3, kv, wq, or none (default: ${DEFAULT-VALUE}).")
    private List<String> builtInStreams;

    @Option(
            names = "--stream",
            paramLabel = "NAME",
            description = "An existing stream to load as well; may be repeated.")
    private List<String> existingStreams = List.of();

    @Option(
            names = "--tag",
            paramLabel = "TAG",
            description = "Create streams only on servers with this tag; may be repeated.")
    private List<String> tags = List.of();

    @Option(
            names = "--deadline",
            paramLabel = "TIME",
            converter = DurationOption.class,
            defaultValue = "2s",
            description = "How long an attempt waits for its ack (default: ${DEFAULT-VALUE}).")
    private Duration ackTimeout;

    @Option(
            names = "--drain",
            paramLabel = "TIME",
            converter = DurationOption.class,
            defaultValue = "60s",
            description = "How long to wait at the end for acks that are still open (default: ${DEFAULT-VALUE}).")
    private Duration drainTimeout;

    @Override
    ExitCode run(Console console) throws StretchcException {
        checkUsage();
        String run = Long.toString(InstantSource.system().millis(), 36);
        Path file = Objects.requireNonNullElse(ledgerFile, Path.of("load-" + run + ".jsonl"));
        try {
            return load(console, target.topology(console), run, file);
        } catch (FileAlreadyExistsException e) {
            return console.end(
                    ExitCode.INVALID,
                    "the ledger " + Messages.of(file)
                            + " exists already, and a ledger belongs to a single run;"
                            + " name another with --ledger.");
        } catch (IOException e) {
            throw CommandExitException.unwritten(file, e);
        }
    }

    private void checkUsage() {
        OptionChecks.requireInRange("--rate", rate, 1, 100_000);
        OptionChecks.requireInRange("--writers", writers, 1, 200);
        for (String kind : builtInStreams) {
            if (!List.of("r1", "r3", "kv", "wq", "none").contains(kind)) {
                throw new UsageException(Messages.of(kind) + " is not one of the streams r1, r3, kv, wq.");
            }
        }
        if (setups(3).isEmpty()) {
            throw new UsageException("there is no stream to send to; name one with --streams or --stream.");
        }
    }

    private ExitCode load(Console console, @Nullable ResolvedTopology topology, String run, Path file)
            throws StretchcException, IOException {
        LabTarget.Account account = target.account(console, topology, null);
        Optional<LabState> lab = target.lab(console, topology);
        int servers = topology == null ? 3 : topology.backbone().voters().size();
        var plan = new LoadPlan(
                run,
                account.name(),
                LoadSites.of(lab, topology, account.login()),
                setups(Math.max(1, Math.min(3, servers))),
                writers,
                rate,
                duration,
                ackTimeout,
                GIVE_UP,
                drainTimeout);
        SortedMap<String, Counted> counted;
        try (var wire = JnatsLoadTransport.connect(account.login(), run);
                var journal = LedgerFile.create(file)) {
            var load = new Load(plan, wire, journal, System::nanoTime, InstantSource.system());
            Thread self = Thread.currentThread();
            var onExit = new OnExit(() -> end(load, self));
            try {
                counted = load.run(p -> {
                    journal.flush();
                    console.waits(progress(p));
                });
            } catch (StretchcException e) {
                journal.discard(); // unless something was sent
                throw e;
            } finally {
                onExit.close();
            }
        }
        console.say("the ledger is " + Messages.of(file));
        console.print(table(counted, console.screen()));
        return ExitCode.OK;
    }

    /** The counts of the load, a line for each stream, and the most frequent reason for refusals. */
    private static String table(SortedMap<String, Counted> streams, Screen screen) {
        Columns table = screen.table().add("stream", "attempts", "acks", "timeouts", "refusals", "taken");
        streams.forEach((stream, c) -> {
            var counts = Stream.of(c.attempts(), c.acks(), c.timeouts(), c.refusals(), c.taken());
            table.add(Stream.concat(Stream.of(Messages.plain(stream)), counts.map(String::valueOf))
                    .toArray(String[]::new));
        });
        Counted all = streams.values().stream().reduce(new Counted(), Counted::plus);
        return table.text("")
                + all.commonest()
                        .map(reason -> "Most refusals: " + Messages.plain(reason) + " ("
                                + all.reasons().get(reason) + " of " + all.refusals() + ")\n")
                        .orElse("");
    }

    /** Handles Ctrl-C: the process stays until the command has ended properly. */
    private static void end(Load load, Thread command) {
        load.stop();
        try {
            command.join(30_000);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private String progress(LoadProgress p) {
        Counted all = p.total();
        return String.format(
                Locale.ROOT,
                "%s, %d sent, %d acked, %d late, %d refused, %d open",
                p.draining() ? "draining" : Math.max(0, duration.toSeconds() - p.elapsed()) + " s to go",
                all.attempts(),
                all.acks(),
                all.timeouts(),
                all.refusals(),
                p.open());
    }

    /** The streams that were asked for: its own, by their words, and existing ones. */
    private List<StreamSetup> setups(int replicas) {
        var own = new LinkedHashMap<String, StreamSetup>();
        own.put("r1", setup("LOAD_R1", StreamKind.LOG, "load.r1.*", 1));
        own.put("r3", setup("LOAD_R3", StreamKind.LOG, "load.r3.*", replicas));
        own.put("kv", setup("KV_LOAD", StreamKind.LATEST, "$KV.LOAD.>", replicas));
        own.put("wq", setup("LOAD_WQ", StreamKind.QUEUE, "load.wq.*", replicas));
        own.keySet().retainAll(builtInStreams);
        return Stream.concat(
                        own.values().stream(),
                        existingStreams.stream()
                                .distinct()
                                .map(n -> new StreamSetup(n, StreamKind.LOG, List.of(), 0, List.of(), false, true)))
                .toList();
    }

    private StreamSetup setup(String name, StreamKind kind, String subject, int replicas) {
        boolean consumer = kind != StreamKind.LATEST;
        return new StreamSetup(name, kind, List.of(subject), replicas, tags, true, consumer);
    }
}
