package io.stretchc.application.plan;

import io.stretchc.application.session.CommandExitException;
import io.stretchc.application.session.Console;
import io.stretchc.application.session.ExitCode;
import io.stretchc.application.session.LiveAccounts;
import io.stretchc.application.session.LiveHosts;
import io.stretchc.application.session.LiveSource;
import io.stretchc.application.session.LiveStores;
import io.stretchc.application.session.LiveStreamContents;
import io.stretchc.application.session.LiveTopology;
import io.stretchc.application.session.LostServerCheck;
import io.stretchc.application.session.SnapshotFile;
import io.stretchc.backups.store.BackupException;
import io.stretchc.cluster.codec.SnapshotCodec;
import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.cluster.observe.probe.GapProbe;
import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.compiler.resolve.FailureScope;
import io.stretchc.compiler.resolve.ResolvedTopology;
import io.stretchc.compiler.resolve.ServerModel;
import io.stretchc.driver.StoreInspection;
import io.stretchc.language.diag.StretchcException;
import io.stretchc.language.topology.ServerName;
import io.stretchc.nats.ClusterConnectionSettings;
import io.stretchc.nats.CredentialsException;
import io.stretchc.recovery.plan.Plan;
import io.stretchc.recovery.plan.PlanInput;
import io.stretchc.recovery.plan.PlanResult;
import io.stretchc.recovery.plan.flow.MessageForecast;
import io.stretchc.recovery.plan.hosts.Generations;
import io.stretchc.recovery.simulate.PlanVerifier;
import io.stretchc.release.Technique;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Observes a cluster or reads its snapshot, and creates and simulates the plan for a goal. */
final class ClusterPlanning {
    private static final Logger LOG = LoggerFactory.getLogger(ClusterPlanning.class);

    /** A result with the input that it was created from. */
    record Result(PlanInput input, PlanResult result) {}

    /** Servers that the plan treats as lost respond at their own addresses. */
    static final class LostServersRunException extends StretchcException {
        LostServersRunException(String message) {
            super(Kind.REFUSED, message);
        }
    }

    private final Console console;
    private final PlanRequest request;
    private final PlanVerifier verifier;
    private final LiveTopology topology;
    private final @Nullable Technique technique;
    private final @Nullable String backups;
    private @Nullable LostServerCheck lostServers;
    private @Nullable ClusterConnectionSettings credentials;
    private @Nullable Observation observation;
    private List<ServerName> laterNames = List.of();

    private interface Observation {
        PlanInput get() throws QueryFault, CredentialsException;
    }

    ClusterPlanning(
            Console console,
            PlanRequest request,
            PlanVerifier verifier,
            LiveTopology topology,
            @Nullable Technique technique,
            @Nullable String backups) {
        this.console = console;
        this.request = request;
        this.verifier = verifier;
        this.topology = topology;
        this.technique = technique;
        this.backups = backups;
    }

    LiveTopology topology() {
        return topology;
    }

    /**
     * Returns the planning for the generations that the servers have reached, if the driver follows them. A goal that
     * names a replaced server is about the declared generations, so that {@code --lost} can be repeated.
     */
    ClusterPlanning atRunningGenerations(PlanCreator.Goal goal) {
        if (!LiveHosts.areUsedBy(topology) || !Generations.canAdvance(topology.topology())) {
            return this;
        }
        PlanInput first = observeAhead();
        List<ServerName> names = topology.findLaterNames(first == null ? null : first.snapshot());
        if (names.isEmpty() || declaresReplacedServerLost(goal, names)) {
            return this;
        }
        var advanced =
                new ClusterPlanning(console, request, verifier, topology.withGenerationsOf(names), technique, backups);
        advanced.laterNames = names;
        if (first != null && request.snapshot() != null) { // Standard input can be read only once.
            advanced.observation =
                    () -> advanced.inputFor(advanced.topology.topology(), first.snapshot(), first.fingerprint());
        }
        return advanced;
    }

    /** Returns the planning for the generations that the servers have in a forecast, if the driver follows them. */
    ClusterPlanning atGenerationsOf(ClusterSnapshot forecast) {
        List<ServerName> names = LiveHosts.areUsedBy(topology) ? topology.findLaterNames(forecast) : List.of();
        if (names.isEmpty()) {
            return this;
        }
        var advanced =
                new ClusterPlanning(console, request, verifier, topology.withGenerationsOf(names), technique, backups);
        advanced.laterNames = Stream.concat(laterNames.stream(), names.stream()).toList();
        return advanced;
    }

    /** Returns the input of a forecast with this topology, which then lacks the standby servers that no longer run. */
    PlanInput inputAfter(PlanInput forecast) {
        return new PlanInput(topology.topology(), source(), forecast.snapshot(), forecast.fingerprint(), technique)
                .withBackups(forecast.backups(), forecast.unusableBackupReasons())
                .withoutCredentialsFor(forecast.accountsWithoutCredentials())
                .withEarlierSnapshot(forecast.earlierSnapshot());
    }

    private boolean declaresReplacedServerLost(PlanCreator.Goal goal, List<ServerName> names) {
        ResolvedTopology advanced = Generations.advance(topology.topology(), names);
        List<ServerName> replaced = advanced.everyName().stream()
                .filter(name -> advanced.backbone().all().map(ServerModel::name).noneMatch(name::equals))
                .toList();
        return goal.findAnswers().stream()
                .flatMap(answers -> FailureScope.decode(FailureScope.encode(answers.lost())).stream())
                .anyMatch(lost ->
                        replaced.stream().anyMatch(server -> server.text().equals(lost)));
    }

    /** Keeps the result or the failure for {@link #observe}. Returns null after a failure. */
    private @Nullable PlanInput observeAhead() {
        try {
            PlanInput input = observeNow();
            observation = () -> input;
            return input;
        } catch (QueryFault | CredentialsException | CommandExitException e) {
            observation = () -> {
                throw e;
            };
            return null;
        }
    }

    /** Plans a goal that needs the stores, but not the cluster. */
    static Result planFromStores(
            Console console, PlanRequest request, PlanVerifier verifier, LiveTopology topology, PlanCreator.Goal goal) {
        if (request.snapshot() != null) {
            throw new CommandExitException(
                    ExitCode.USAGE, "--prune needs the hosts, so it cannot be used with --snapshot");
        }
        if (!request.compared().isEmpty()) {
            throw new CommandExitException(
                    ExitCode.USAGE, "--prune reads no replicas, so it cannot be used with --compare");
        }
        PlanInput input = new ClusterPlanning(console, request, verifier, topology, null, null)
                .inputFor(
                        topology.topology(),
                        ClusterSnapshot.ofStoppedCluster(topology.topology().backbone()));
        return new Result(
                input,
                LiveStores.withHosts(console, topology, request.file(), inspected -> goal.plan(inspected, input)));
    }

    PlanInput observe() throws QueryFault, CredentialsException {
        return observation == null ? observeNow() : observation.get();
    }

    private PlanInput observeNow() throws QueryFault, CredentialsException {
        String snapshotFile = request.snapshot();
        if (snapshotFile != null) {
            SnapshotCodec.Reading.Good read = SnapshotFile.readWithFingerprint(snapshotFile, console);
            return inputFor(topology.topology(), read.snapshot(), read.fingerprint());
        }
        credentials = request.connection().findCredentials(console, topology.topology());
        lostServers = new LostServerCheck(topology, credentials);
        try (var live = new LiveSource(request.connection(), console, topology.topology())) {
            var selection = GapProbe.Selection.withinBudgetAnd(request.compared());
            return inputFor(topology.topology(), live.withComparedGaps(live.observe(), selection));
        }
    }

    PlanInput inputFor(ResolvedTopology declared, ClusterSnapshot snapshot) {
        return inputFor(declared, snapshot, new SnapshotCodec().fingerprint(snapshot));
    }

    private PlanInput inputFor(ResolvedTopology declared, ClusterSnapshot snapshot, String fingerprint) {
        return new PlanInput(declared, source(), snapshot, fingerprint, technique)
                .withoutCredentialsFor(snapshot.accountsWithoutCredentials())
                .withEarlierSnapshot(SnapshotFile.readEarlier(request.since(), console, declared));
    }

    /** A plan must not depend on the directory, which differs from machine to machine. */
    private Plan.Source source() {
        Path name = Path.of(request.file()).getFileName();
        return new Plan.Source(name == null ? request.file() : name.toString(), topology.hash(), laterNames);
    }

    Result plan(PlanCreator.Goal goal, PlanInput observed) throws BackupException, LostServersRunException {
        PlanInput input = backups == null ? observed : new PlanBackups(backups, console).addTo(observed);
        console.showActivity("Creating the plan");
        PlanResult result = goal.plan(topology, input);
        if (!(result instanceof PlanResult.Planned planned)) {
            return new Result(input, result);
        }
        LOG.debug(
                "Planned `{}` with {} steps",
                planned.plan().scenario().word(),
                planned.plan().steps().size());
        Optional<String> stillAlive =
                lostServers == null ? Optional.empty() : lostServers.findRefusal(planned.plan(), input.snapshot());
        if (stillAlive.isPresent()) {
            throw new LostServersRunException(stillAlive.get());
        }
        PlanResult counted = countAffectedMessages(warnOfStoreBackups(planned, input), input);
        console.showActivity("Simulating the plan");
        return new Result(input, verifier.verify(input, counted));
    }

    private PlanResult.Planned warnOfStoreBackups(PlanResult.Planned planned, PlanInput input) {
        var stores = new LiveStores(console, topology);
        if (!stores.areAccessible()) {
            return planned;
        }
        return new StoreBackupWarnings(
                        input.snapshot(),
                        servers -> request.snapshot() != null
                                ? List.of()
                                : stores.inspectHostsOf(servers, input.snapshot(), StoreInspection.Scope.VOLUMES)
                                        .volumes())
                .addTo(planned);
    }

    /** Replaces the planner's upper bounds by what the live streams hold. */
    PlanResult countAffectedMessages(PlanResult.Planned planned, PlanInput input) {
        if (credentials == null) {
            return planned;
        }
        try (var accounts = new LiveAccounts(credentials)) {
            var forecast = new MessageForecast(input, LiveStreamContents.provider(accounts));
            return new PlanResult.Planned(forecast.addTo(planned.plan()), planned.warnings());
        }
    }
}
