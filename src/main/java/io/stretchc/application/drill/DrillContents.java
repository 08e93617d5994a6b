package io.stretchc.application.drill;

import io.stretchc.application.drill.DrillShell.CommandResult;
import io.stretchc.application.lab.LabAccess;
import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.lab.ledger.ContentAudit;
import io.stretchc.lab.ledger.ContentViolation;
import io.stretchc.lab.load.CheckedApplications;
import io.stretchc.lab.load.CheckedStream;
import io.stretchc.lab.load.LedgerFile;
import io.stretchc.lab.nats.CheckedConnections;
import io.stretchc.lab.process.LabState;
import io.stretchc.language.topology.AccountSpec;
import io.stretchc.language.topology.Setting;
import io.stretchc.language.topology.SiteName;
import io.stretchc.nats.ConnectionSettings;
import io.stretchc.platform.text.Messages;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Runs the {@link CheckedApplications} during a drill, and records what their audit finds. */
final class DrillContents implements AutoCloseable {

    static final String LEDGER_FILE = "applications.jsonl";

    private static final int MAX_REPLICAS = 3;
    private static final Duration CALL_INTERVAL = Duration.ofMillis(200);
    private static final Duration CHECK_TIMEOUT = Duration.ofMinutes(1);

    private final DrillSession session;
    private final CheckedConnections connections;
    private final LedgerFile ledger;
    private final CheckedApplications applications;
    private final Instant started = Instant.now();
    private final Set<ContentViolation> reported = new HashSet<>();

    /** Opens the connections of the applications. */
    private interface Connecting {
        CheckedConnections connect() throws QueryFault, DrillException;
    }

    private DrillContents(DrillSession session, List<CheckedStream> streams, Connecting connecting)
            throws DrillException {
        this.session = session;
        Path file = session.outputDirectory().resolve(LEDGER_FILE);
        try {
            this.connections = connecting.connect();
        } catch (QueryFault e) {
            throw new DrillException("The applications cannot connect: " + Messages.toOneLine(e.getMessage()));
        }
        try {
            this.ledger = LedgerFile.create(file);
        } catch (IOException e) {
            connections.close();
            throw new DrillException("Cannot write " + Messages.quote(file) + ".");
        }
        var settings = new CheckedApplications.Settings(
                streams, accountOf(session), session.options().workload().seed(), CALL_INTERVAL);
        this.applications =
                new CheckedApplications(settings, connections::transportFor, ledger, System::nanoTime, started);
    }

    private static String accountOf(DrillSession session) {
        return session.target().account().orElse("");
    }

    /** Returns whether the drill has these applications. Their streams must not use up a limit of the account. */
    private static boolean isWanted(DrillSession session) {
        if (!session.options().applications()) {
            return false;
        }
        boolean hasLimits = session.topology().source().access().accounts().stream()
                .filter(account -> account.name().text().equals(accountOf(session)))
                .anyMatch(DrillContents::limitsStreams);
        if (hasLimits) {
            session.progress()
                    .notice("Warning: deletions and overwrites are not checked, because account "
                            + Messages.quote(accountOf(session)) + " limits its streams or consumers");
        }
        return !hasLimits;
    }

    private static boolean limitsStreams(AccountSpec account) {
        return Stream.of(account.jetstream().maxStreams(), account.jetstream().maxConsumers())
                        .anyMatch(limit -> limit != null && limit > 0)
                || !account.extra().block("jetstream").equals(Setting.Block.EMPTY);
    }

    /** Does the work on one cluster while the applications run, and then checks what they read. */
    static void runDuring(DrillSession session, DrillApplications.Work work) throws DrillException {
        ConnectionSettings credentials = session.cluster().loadAccountCredentials();
        if (credentials == null || !isWanted(session)) {
            work.run();
            return;
        }
        int replicas =
                Math.min(MAX_REPLICAS, session.topology().backbone().voters().size());
        List<String> tags = session.target().minorityElsewhereTags();
        try (var contents = new DrillContents(
                session,
                CheckedStream.OF_ONE_CLUSTER,
                () -> CheckedConnections.toCluster(credentials, replicas, tags))) {
            List<String> failures = contents.applications.readEverything(CHECK_TIMEOUT);
            if (failures.isEmpty()) {
                contents.checkAround(work);
                return;
            }
            session.progress().notice("Warning: deletions and overwrites are not checked. " + failures.get(0));
        }
        work.run();
    }

    private void checkAround(DrillApplications.Work work) throws DrillException {
        // No plan can name an undeclared stream of which no replica survives.
        Set<String> onlyInTarget = session.observe().streams().stream()
                .filter(stream -> stream.members().stream()
                        .allMatch(member -> member.isAnyOf(session.target().servers())))
                .map(StreamState::name)
                .collect(Collectors.toSet());
        work.run();
        for (CheckedStream stream : CheckedStream.OF_ONE_CLUSTER) {
            Predicate<Set<String>> isAffected =
                    named -> named.contains(stream.streamName()) || onlyInTarget.contains(stream.streamName());
            session.results()
                    .findLossTimes(isAffected)
                    .forEach(at -> applications.recordLossOfQuorum(
                            stream, Duration.between(started, at).toNanos()));
        }
        check("the drill");
    }

    /** Adds the streams of the applications to the topology of mirrored clusters, before the lab starts. */
    static void declareStreams(DrillSession session) throws DrillException {
        if (isWanted(session)) {
            boolean isValid = session.topologyFile()
                    .editIfValid(
                            draft -> Stream.of(CheckedStream.values())
                                    .forEach(stream -> draft.addStream(
                                            stream.declare(accountOf(session), replicasInSites(session)))),
                            session.shell());
            if (!isValid) {
                session.progress()
                        .notice(
                                "Warning: deletions and overwrites are not checked, because the topology is invalid with their streams");
            }
        }
    }

    private static int replicasInSites(DrillSession session) {
        return session.topology().source().sites().stream()
                .mapToInt(site -> site.servers().size())
                .reduce(MAX_REPLICAS, Math::min);
    }

    /** Starts the applications on mirrored clusters; null if {@link #declareStreams} has not added their streams. */
    static @Nullable DrillContents startOnSites(DrillSession session) throws DrillException {
        if (!session.topologyFile().isEdited()) {
            return null;
        }
        return new DrillContents(session, List.of(CheckedStream.values()), () -> {
            LabState lab = session.labState();
            var credentials = new TreeMap<SiteName, ConnectionSettings>();
            for (SiteName site : lab.mirroredSites()) {
                credentials.put(
                        site,
                        LabAccess.findApplicationSettings(lab.findSite(site).orElseThrow(), accountOf(session))
                                .orElseThrow());
            }
            return CheckedConnections.toSites(credentials, replicasInSites(session));
        });
    }

    CheckedApplications applications() {
        return applications;
    }

    /** Has the applications read everything, and records the violations that are new. The drill continues. */
    void check(String operation) {
        session.progress().begin(DrillPhase.CHECK_CONTENTS);
        long startNanos = System.nanoTime();
        List<String> failures = applications.readEverything(CHECK_TIMEOUT);
        ContentAudit audit = applications.audit();
        ledger.flush();
        List<String> problems = Stream.concat(
                        audit.violations().stream().filter(reported::add).map(ContentViolation::describe),
                        failures.stream())
                .toList();
        if (!problems.isEmpty()) {
            session.results()
                    .recordViolation("After " + operation + ", applications do not find what their calls imply. See "
                            + LEDGER_FILE + ".\n" + String.join("\n", problems));
        }
        var result = CommandResult.ofAction(Messages.format(
                "Compared %s [reading|readings] with %s acknowledged [call|calls]",
                audit.readings(), audit.acknowledgedCalls()));
        session.shell().recordStage("check contents", result, problems.isEmpty(), startNanos);
    }

    @Override
    public void close() throws DrillException {
        applications.close();
        connections.close();
        try {
            ledger.close();
        } catch (IOException e) {
            throw new DrillException("Cannot write " + Messages.quote(LEDGER_FILE) + ".");
        }
    }
}
