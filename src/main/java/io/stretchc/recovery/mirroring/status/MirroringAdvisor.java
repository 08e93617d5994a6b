package io.stretchc.recovery.mirroring.status;

import io.stretchc.cluster.status.DisplayedArgument;
import io.stretchc.cluster.status.Instruction.Stretchc;
import io.stretchc.cluster.status.NextStep;
import io.stretchc.compiler.mirroring.MirrorFeed;
import io.stretchc.compiler.mirroring.MirroredTopology;
import io.stretchc.compiler.mirroring.SiteRoles;
import io.stretchc.compiler.mirroring.SiteView;
import io.stretchc.language.topology.SiteName;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.manual.CliCommands;
import io.stretchc.recovery.mirroring.ApplicationStreams;
import io.stretchc.recovery.mirroring.state.MirroredState;
import io.stretchc.recovery.mirroring.state.SavedTail;
import io.stretchc.recovery.mirroring.status.MirroringProblem.Kind;
import io.stretchc.recovery.mirroring.tail.TailReplay;
import io.stretchc.recovery.steps.StreamId;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Finds the next steps for the problems between mirrored clusters. Each command works in the observed state.
 *
 * @param arguments the topology file and the connection options, quoted for a shell
 */
public record MirroringAdvisor(
        MirroredTopology topology, MirroredState state, MirroringStatus status, String arguments) {
    private static final Stretchc PLAN = Stretchc.plan().withOutputFile("plan.yaml");

    /** Returns the steps, the most urgent first; empty if there is nothing to do. */
    public List<NextStep> findSteps() {
        SiteRoles roles = status.roles();
        if (roles == null) {
            return List.of(
                    state.unreachable().isEmpty()
                            ? plan("To deploy the streams and their mirrors, run:")
                            : restore(state.unreachable().firstKey()));
        }
        SiteName standby = topology.otherSite(roles.primary());
        if (status.has(Kind.PRIMARY_UNREACHABLE)) {
            return forUnreachablePrimary(roles, standby);
        }
        var steps = new ArrayList<>(
                state.site(standby).isEmpty() ? forUnreachableStandby(roles, standby) : forBothSites(roles, standby));
        steps.addAll(new TailReplay(topology, state, roles.primary(), arguments).findSteps(SavedTail.findAll(state)));
        return steps;
    }

    /** Returns a step from the status of one site, as a step for both; empty if it does not apply to them. */
    Optional<NextStep> adapt(MirroredStatus.Site site, NextStep step) {
        boolean isPlan = step.kind() == NextStep.Kind.PLAN;
        if (step.kind() == NextStep.Kind.VERIFY || (isPlan && status.has(Kind.DIVERGED))) {
            return Optional.empty();
        }
        return Optional.of(new NextStep(
                step.kind(),
                Messages.format("Site `%s`: %s", site.name(), adaptText(site, step)),
                isPlan
                        ? findPlanWithStreams(site.name())
                                .map(plan -> plan.render(arguments))
                                .orElse(step.command())
                        : step.command(),
                step.servers(),
                null,
                null));
    }

    private String adaptText(MirroredStatus.Site site, NextStep step) {
        NextStep.Advice advice = step.advice();
        Optional<Stretchc> plan = findPlanWithStreams(site.name());
        if (advice == null || plan.isEmpty()) {
            return step.text();
        }
        return advice.render(
                part -> part.equals(Stretchc.plan()) ? plan.get().render(arguments) : part.render(site.arguments()));
    }

    /** A plan with {@code --in-site} changes no declared stream. Only a standby without its primary has no other. */
    private Optional<Stretchc> findPlanWithStreams(SiteName site) {
        if (state.unreachable().isEmpty() || status.has(Kind.NO_STANDBY)) {
            return Optional.of(PLAN);
        }
        String other = DisplayedArgument.quote(topology.otherSite(site).text());
        return status.isPrimary(site)
                ? Optional.of(Stretchc.plan("--lost", other).withOutputFile("plan.yaml"))
                : Optional.empty();
    }

    private List<NextStep> forUnreachablePrimary(SiteRoles roles, SiteName standby) {
        SiteName primary = roles.primary();
        boolean isRunning = state.site(standby).stream()
                .flatMap(site -> site.streams().values().stream())
                .anyMatch(stream -> stream.isMirror() && stream.hasOriginContact());
        if (isRunning) {
            return List.of(checkAgain(Messages.format("""
                    Do not fail over: the mirrors still hear from site `%s`. Check the network between this machine and
                    that site, then run:""", primary)));
        }
        String question = Messages.format("""
                Confirm that site `%s` is down, not partitioned. If its servers are still running, a failover lets both
                sites accept writes.""", primary);
        return List.of(
                restore(primary).asChoice(question, "If it can return"),
                planWithout(primary, Messages.format("Fence its servers, and plan the failover to site `%s`:", standby))
                        .asChoice(question, "If it is lost"));
    }

    private List<NextStep> forUnreachableStandby(SiteRoles roles, SiteName standby) {
        if (status.has(Kind.PARKED)) {
            return List.of(planWithout(
                    standby,
                    Messages.format(
                            "Confirm that site `%s` is down, not partitioned. Then plan to open the streams of site `%s`:",
                            standby, roles.primary())));
        }
        if (!roles.isStandbyLost()) {
            return List.of(restore(standby));
        }
        return List.of(plan(
                managesHosts()
                        ? Messages.format("When the hosts of site `%s` are back, plan the failback:", standby)
                        : Messages.format(
                                "When site `%s` can return, keep clients away from it, start its servers, and plan the failback:",
                                standby)));
    }

    private List<NextStep> forBothSites(SiteRoles roles, SiteName standby) {
        if (status.has(Kind.DIVERGED)) {
            return List.of(forDivergence(roles, standby)); // `plan` refuses until that mirror is gone.
        }
        List<StreamId> undeclared = findUndeclaredInBoth();
        if (!undeclared.isEmpty()) {
            return List.of(plan(Messages.format("""
                    Keep clients away from site `%s`. Declare %s in the topology again, so that the messages that only that site has are saved. Then run:""", standby, undeclared)));
        }
        if (status.has(Kind.WRITABLE_IN_BOTH, Kind.NO_STANDBY, Kind.UNMIRRORED_MESSAGES)) {
            String outcome = status.has(Kind.SWITCHOVER_PENDING)
                    ? Messages.format("switches over to it, unless you first set `primary: %s`", roles.primary())
                    : "makes it the standby";
            return List.of(plan(Messages.format("""
                    Keep clients away from site `%s`. Plan the failback, which parks its streams, saves the messages that
                    only it has, and %s:""", standby, outcome)));
        }
        if (status.has(Kind.PARKED, Kind.NOT_DEMOTED, Kind.ROLES_DIFFER)) {
            return List.of(plan("Unless `apply` is still running, plan the rest of the operation:"));
        }
        var steps = new ArrayList<NextStep>();
        if (status.has(Kind.DISCONNECTED) && lacksFeed(roles)) {
            steps.add(
                    checkpoint(
                            "The mirror of an interest stream has lost its consumer while the standby was away. To resume it, run:"));
        } else if (status.has(Kind.DISCONNECTED)) {
            steps.add(checkAgain("""
                    Restore the leaf node connections between the sites. Mirrors reconnect by themselves, also after a \
                    leader change. Then run:"""));
        } else if (status.has(Kind.MIRROR_MISSING)) {
            steps.add(
                    lacksOnlyMirrorsOfApplications()
                            ? checkpoint("To create the missing mirrors, run:")
                            : plan("To create the missing mirrors, run:"));
        } else if (status.has(Kind.BEHIND)) {
            steps.add(
                    checkAgain(
                            "If the lag does not fall, check the bandwidth between the sites and the storage of the standby. To see the lag again, run:"));
        } else if (status.has(Kind.SWITCHOVER_PENDING)) {
            steps.add(plan(Messages.format(
                    "To keep the roles, set `primary: %s` in the topology. To switch over to site `%s`, run:",
                    roles.primary(), standby)));
        }
        if (status.has(Kind.CONSUMER_DIFFERS, Kind.CONSUMER_NOT_SAVED, Kind.CHECKPOINT_STALE)) {
            steps.add(
                    checkpoint(
                            "Save the consumer positions and the deletions. With `--every SECONDS`, this command keeps them current:"));
        }
        if (status.has(Kind.UNSUPPORTED)) {
            steps.add(
                    checkAgain(
                            "Change the settings that cannot be mirrored, or declare those streams with `mirroring: false`. Then run:"));
        }
        return steps;
    }

    private boolean lacksFeed(SiteRoles roles) {
        return status.problemsOf(Kind.DISCONNECTED).stream()
                .flatMap(problem ->
                        Optional.ofNullable(problem.stream()).flatMap(id -> state.find(roles.primary(), id)).stream())
                .anyMatch(origin -> origin.hasInterestRetention()
                        && origin.consumer(MirrorFeed.name(roles.primary())).isEmpty());
    }

    private NextStep checkpoint(String text) {
        return NextStep.run(NextStep.Kind.MANUAL, text, new Stretchc("checkpoint", List.of(), null), arguments);
    }

    private boolean lacksOnlyMirrorsOfApplications() {
        Set<StreamId> ofApplications = new ApplicationStreams(topology, state).findIds();
        return status.problemsOf(Kind.MIRROR_MISSING).stream()
                .allMatch(problem -> problem.stream() != null && ofApplications.contains(problem.stream()));
    }

    private List<StreamId> findUndeclaredInBoth() {
        List<StreamId> declared = new ApplicationStreams(topology, state)
                .addToTopology().source().streams().stream().map(StreamId::of).toList();
        return status.problemsOf(Kind.WRITABLE_IN_BOTH).stream()
                .flatMap(problem -> Stream.ofNullable(problem.stream()))
                .filter(stream -> !declared.contains(stream))
                .toList();
    }

    private NextStep forDivergence(SiteRoles roles, SiteName standby) {
        MirroringProblem problem = status.problemsOf(Kind.DIVERGED).get(0);
        StreamId stream = Objects.requireNonNull(problem.stream());
        CliCommands commands = commandsIn(standby);
        if (problem.messages() > 0) {
            var confirmation = new Stretchc(
                    "checkpoint", List.of("--confirm-deleted", DisplayedArgument.quote(stream.path())), null);
            return runNats(
                    Messages.format("""
                    If the primary has lost these messages of `%s`, a failover brings them back: stop its servers, and plan
                    with `--lost %s`. Otherwise back up the mirror, and remove them from it with `%s`. To back it up, run:""", stream, roles.primary(), confirmation.render(arguments)),
                    commands.backUpStream(stream, "backup-" + stream.name()));
        }
        return runNats(
                Messages.format("""
                If the primary has lost its data, stop its servers, and fail over with `--lost %s`. Otherwise back up the
                mirror of `%s`, delete it with `%s`, and run `plan` to create a new one. To back it up, run:""", roles.primary(), stream, commands.forStream(stream, "rm")),
                commands.backUpStream(stream, "backup-" + stream.name()));
    }

    private CliCommands commandsIn(SiteName site) {
        return new CliCommands(topology.resolve(SiteView.ofServers(site)).backbone());
    }

    private static NextStep runNats(String text, String command) {
        return new NextStep(NextStep.Kind.MANUAL, text, command, List.of(), null, null);
    }

    /** Servers on managed hosts wait until a plan starts them. */
    private NextStep restore(SiteName site) {
        return managesHosts()
                ? plan(Messages.format(
                        "Restore the hosts of site `%s` or the network, then plan to start its servers:", site))
                : checkAgain(Messages.format("Start the servers of site `%s` or restore the network, then run:", site));
    }

    private boolean managesHosts() {
        return topology.source().lifecycle().managesHosts();
    }

    private NextStep plan(String text) {
        return NextStep.run(NextStep.Kind.PLAN, text, PLAN, arguments);
    }

    private NextStep planWithout(SiteName lost, String text) {
        Stretchc command =
                Stretchc.plan("--lost", DisplayedArgument.quote(lost.text())).withOutputFile("failover.yaml");
        return NextStep.run(NextStep.Kind.PLAN_LOST, text, command, arguments);
    }

    private NextStep checkAgain(String text) {
        return NextStep.run(NextStep.Kind.CHECK_AGAIN, text, Stretchc.status(), arguments);
    }
}
