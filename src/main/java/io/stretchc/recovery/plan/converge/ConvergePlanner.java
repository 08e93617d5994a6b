package io.stretchc.recovery.plan.converge;

import io.stretchc.cluster.snapshot.ServerState;
import io.stretchc.cluster.status.ServerPhrase;
import io.stretchc.compiler.compile.SettingChange;
import io.stretchc.compiler.resolve.IntermediateConfiguration;
import io.stretchc.compiler.resolve.Role;
import io.stretchc.compiler.resolve.ServerModel;
import io.stretchc.language.topology.Password;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.ServerVersion;
import io.stretchc.language.topology.StreamSpec;
import io.stretchc.language.topology.Tag;
import io.stretchc.language.topology.UserSpec;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.manual.CliCommands;
import io.stretchc.recovery.plan.LossEntry;
import io.stretchc.recovery.plan.ObservedConfiguration;
import io.stretchc.recovery.plan.PlanResult;
import io.stretchc.recovery.plan.Refusal;
import io.stretchc.recovery.plan.Refusal.Reason;
import io.stretchc.recovery.plan.Scenario;
import io.stretchc.recovery.plan.builder.AbstractScenarioPlanner;
import io.stretchc.recovery.plan.builder.CopyingStreams;
import io.stretchc.recovery.plan.builder.LossReport;
import io.stretchc.recovery.plan.builder.RollingRestart;
import io.stretchc.recovery.plan.builder.ServerSteps.Readiness;
import io.stretchc.recovery.plan.builder.ServerSteps.Store;
import io.stretchc.recovery.plan.builder.StepDraft;
import io.stretchc.recovery.plan.builder.StreamMoves;
import io.stretchc.recovery.plan.context.DerivedStandIns;
import io.stretchc.recovery.plan.context.Lists;
import io.stretchc.recovery.plan.context.NonMembers;
import io.stretchc.recovery.plan.context.PlanningContext;
import io.stretchc.recovery.plan.context.StreamAssessment;
import io.stretchc.recovery.plan.context.SuggestedCommands;
import io.stretchc.recovery.plan.context.TagLists;
import io.stretchc.recovery.plan.warning.AvailabilityWarning;
import io.stretchc.recovery.plan.warning.DataWarning;
import io.stretchc.recovery.plan.warning.FollowUpWarning;
import io.stretchc.recovery.plan.warning.PlanWarning;
import io.stretchc.recovery.plan.warning.ServerWarning;
import io.stretchc.recovery.steps.Backup;
import io.stretchc.recovery.steps.ConfigureServer;
import io.stretchc.recovery.steps.ServerCondition.Running;
import io.stretchc.recovery.steps.StreamId;
import io.stretchc.recovery.steps.UnsafeMove;
import io.stretchc.release.Upgrades;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Plans the change of a healthy cluster to what its topology declares. The scenario says which servers need a new
 * configuration, and may limit the plan to some servers and streams. Capacity is added before any is taken away, so
 * that every stream finds its new servers and no Raft group loses its quorum:
 *
 * <ol>
 *   <li>Check that the servers that stay are reachable, and restart those that have failed to join the meta group.
 *       Delete the streams that are declared absent.
 *   <li>Start the new servers, and cordon those that will leave so that they get no new replicas.
 *   <li>Reload, then restart, the servers whose configuration changes. A reload may tell a server the new address of
 *       one that restarts. A server keeps a tag that it is to lose as long as a stream's placement has it. Then reboot
 *       the selected hosts. {@link StoreRefills} restarts those that lose their stores.
 *   <li>Widen the filters that await new subjects. Edit the streams that give up subjects, create the missing ones,
 *       origins before their mirrors, and edit the others.
 *   <li>Move the streams whose placement changes, and then remove the tags that were kept for them.
 *   <li>Scale the other streams, and take them off servers that leave or no longer match. Then change their consumers.
 *   <li>Remove and stop the servers that leave.
 *   <li>Reload the servers of which only the routes change. A server closes the routes that its new list lacks, so this
 *       must follow the removals.
 *   <li>Move replicas out of each site that has the quorum of a stream, if its placement allows that.
 *   <li>Move leaders to their preferred sites, and verify the cluster.
 * </ol>
 *
 * <p>The servers of a new cluster join after step 3, which gives the others their gateways to it. If a whole cluster
 * leaves, step 3 follows step 7, because the others need their gateways to it until then.
 *
 * <p>In a cluster that is failed over, the lost servers stay away, and their stand-ins are configured like any server.
 * {@link StreamTargets} says where the streams go meanwhile.
 */
public final class ConvergePlanner extends AbstractScenarioPlanner {
    private final Scenario.Converge change;
    private final StreamTargets targets;
    private final HostReboots reboots;
    private final StoreRefills refills;
    private final OriginReplacements replacedOrigins;
    private final List<ServerModel> joiningMembers;
    private final List<ServerName> leavingMembers;
    private final List<StreamAssessment> deletedStreams;
    private final List<StreamEditPlanner> streamEdits = new ArrayList<>();
    private final List<ConsumerPlanner> consumerChanges = new ArrayList<>();

    /** The tags that servers keep during step 3 of the class comment. */
    private final SortedMap<ServerName, List<String>> retainedTags = new TreeMap<>();

    /**
     * Creates the planner.
     *
     * @param context the cluster without the streams to delete, so that no other step depends on them
     */
    public ConvergePlanner(
            PlanningContext context, Scenario.Converge scenario, List<StreamAssessment> streamsToDelete) {
        super(context, scenario, finalHostTags(context, scenario));
        change = scenario;
        deletedStreams = streamsToDelete;
        reboots = new HostReboots(context, scenario.reboot());
        refills = new StoreRefills(context, scenario, placements, steps, moves);
        replacedOrigins = new OriginReplacements(context, scenario::changes);
        targets = new StreamTargets(context, placements, scenario.lostServers());
        joiningMembers = context.cluster().voters().stream()
                .filter(model -> change.changes(model.name()) && !context.isReachable(model.name()))
                .filter(model -> !change.lostServers().contains(model.name()))
                .sorted(Comparator.comparing(ServerModel::name))
                .toList();
        leavingMembers = findLeavingMembers(context, scenario);
        compareDeclaredStreams();
        steps.streams().requireOldValues();
    }

    /** Returns the existing streams within the change that the topology declares absent. */
    public static List<StreamAssessment> findStreamsToDelete(PlanningContext context, Scenario.Converge change) {
        Set<StreamId> absent =
                context.topology().absentStreams().stream().map(StreamId::of).collect(Collectors.toSet());
        return context.streams(stream -> absent.contains(stream.id()) && change.changes(stream.id()))
                .toList();
    }

    /**
     * Servers that change get their declared tags. In a partial change, the others keep the tags that they run with.
     */
    private static SortedMap<ServerName, List<String>> finalHostTags(
            PlanningContext context, Scenario.Converge change) {
        var hosts = new TreeMap<ServerName, List<String>>();
        if (change.partial()) {
            for (ServerName server : Lists.without(context.reachableMembers(), findLeavingMembers(context, change))) {
                hosts.put(server, context.tagsOf(server));
            }
            context.reachableArbiters().stream().filter(change::changes).forEach(hosts::remove);
        }
        context.cluster().voters().stream()
                .filter(model ->
                        change.changes(model.name()) && !change.lostServers().contains(model.name()))
                .forEach(model -> hosts.put(model.name(), model.tags()));
        context.runningStandIns().forEach(standIn -> hosts.put(standIn, context.tagsOf(standIn)));
        return hosts;
    }

    private static List<ServerName> findLeavingMembers(PlanningContext context, Scenario.Converge change) {
        return context.reachableMembers().stream()
                .filter(server -> context.model(server).isEmpty() && change.changes(server))
                .toList();
    }

    private void compareDeclaredStreams() {
        var droppedSettings = new HashMap<StreamId, List<String>>();
        change.droppedSettings().forEach(entry -> droppedSettings.put(entry.stream(), entry.settings()));

        for (StreamAssessment stream : context.streams()) {
            Optional<StreamSpec> spec = context.declarationOf(stream);
            if (spec.isPresent() && !stream.hasNoSurvivor() && change.changes(stream.id())) {
                List<String> dropped = droppedSettings.getOrDefault(stream.id(), List.of());
                var edit = new StreamEditPlanner(context, stream, spec.get(), dropped);
                streamEdits.add(edit);
                consumerChanges.add(new ConsumerPlanner(context, stream, spec.get(), dropped, edit, change.restart()));
            }
        }
    }

    /** Returns the declared streams that this plan creates, origins before their mirrors. */
    private List<StreamSpec> findMissingStreams() {
        Set<StreamId> offline = context.offlineStreams();
        return context.missingStreams().stream()
                .filter(spec -> !offline.contains(StreamId.of(spec)))
                .filter(spec -> change.changes(StreamId.of(spec))
                        && targets.findTags(spec).isPresent())
                .sorted(Comparator.comparing(spec -> !spec.config().origins().isEmpty()))
                .toList();
    }

    // Refusals

    @Override
    protected void decide() {
        checkDeclaredVersionRuns();
        checkStandInsAreAccountedFor();
        checkRunningServersAreMembers();
        checkRetirementStandsAlone();
        replacedOrigins.findRefusals().forEach(findings::addRefusal);
        Lists.concat(change.reload(), change.reroute()).forEach(this::checkReloadCanBeVerified);
        if (findings.hasRefusals()) {
            return; // Further refusals could be mere consequences.
        }
        context.streams().forEach(this::checkDisplacedReplicasHaveServers);
        context.streams().forEach(this::checkPartialChangeHasEnoughServers);
        MirrorDirect mirrorDirect = MirrorDirect.of(context, change::changes);
        streamEdits.forEach(edit -> edit.findRefusals(mirrorDirect).forEach(findings::addRefusal));
        consumerChanges.forEach(consumers -> consumers.findRefusals().forEach(findings::addRefusal));
        var connected = new ConnectedStreamConflicts(context);
        context.declaredStreams().all().stream()
                .filter(spec -> change.changes(StreamId.of(spec)))
                .forEach(spec -> connected.refuseName(spec).ifPresent(findings::addRefusal));
        SubjectClaims.findRefusals(context, findClaims(), replacedOrigins.origins())
                .forEach(findings::addRefusal);
        findMissingStreams().forEach(spec -> mirrorDirect.refuseCreation(spec).ifPresent(findings::addRefusal));
        checkAccountLimits();
        refills.check(limits, findings);
        reboots.findRefusals().forEach(findings::addRefusal);
    }

    private List<SubjectClaims.Claim> findClaims() {
        return Stream.concat(
                        findMissingStreams().stream().map(SubjectClaims.Claim::ofCreation),
                        streamEdits.stream().flatMap(edit -> edit.findClaim().stream()))
                .toList();
    }

    private void checkAccountLimits() {
        context.streams(stream -> finalReplicas(stream) != stream.replicas())
                .forEach(stream -> limits.reserveScaling(stream.state(), finalReplicas(stream))
                        .ifPresent(excess -> refuseForLimit(stream.id(), "scaled", excess)));
        findMissingStreams()
                .forEach(spec -> limits.reserveStream(spec)
                        .ifPresent(excess -> refuseForLimit(StreamId.of(spec), "created", excess)));
    }

    private void refuseForLimit(StreamId stream, String participle, String excess) {
        findings.refuse(
                Reason.ACCOUNT_LIMIT,
                """
                Stream `%s` cannot be %s. Account `%s` does not allow it: %s.
                Raise the limits of the account, or change the stream in the topology.""",
                stream.name(),
                participle,
                context.snapshot().accountName(stream.account()),
                excess);
    }

    /**
     * This plan installs no other version. It tolerates a difference only if an upgrade has begun, arbiters run for an
     * evacuated site or it is a stage for a part of the edit, because another version may then need this plan first.
     */
    private void checkDeclaredVersionRuns() {
        ServerVersion declared = context.cluster().version();
        List<ServerVersion> versions = context.runningVersions();
        if (declared == null
                || versions.size() != 1
                || versions.contains(declared)
                || !context.reachableArbiters().isEmpty()) {
            return;
        }
        ServerVersion running = versions.get(0);
        if (precedesOtherStages()) {
            return;
        }
        boolean isOutdated = Upgrades.isUpgrade(declared, running);
        String remedy = isOutdated
                ? "Set `server_version: " + running + "` in the topology, then run this command again."
                : "Upgrade first: " + SuggestedCommands.plan("--upgrade-to", List.of(declared)) + ".";
        findings.refuse(
                isOutdated ? Reason.DECLARED_VERSION_OUTDATED : Reason.VERSIONS, """
                The topology declares nats-server %s, but the servers run %s.

                %s""", declared, running, remedy);
    }

    /** Streams are replaced after the upgrade, so they are not hidden before it. */
    private boolean precedesOtherStages() {
        IntermediateConfiguration intermediate = context.input().source().intermediate();
        return change.partial()
                && context.input().source().isAmongIntermediates()
                && (intermediate == null || intermediate.hiddenStreams().isEmpty());
    }

    private void checkStandInsAreAccountedFor() {
        List<ServerName> unexpected = Lists.without(context.runningStandIns(), change.lostServers());
        if (!unexpected.isEmpty()) {
            findings.refuse(Reason.UNFINISHED, """
                The cluster has failed over: stand-ins run for %s.

                Create the plan again: %s.""", unexpected, SuggestedCommands.plan("--lost", unexpected));
        }
        boolean changesTheirSite = DerivedStandIns.find(context).stream()
                .anyMatch(standIn ->
                        joiningMembers.stream().anyMatch(server -> Objects.equals(server.site(), standIn.site())));
        if (changesTheirSite || !leavingMembers.isEmpty()) {
            DerivedStandIns.refuseUnlessDeclared(
                            context,
                            "Adding or removing a server can change the host and the ports that are derived for them")
                    .ifPresent(findings::addRefusal);
        }
    }

    private void checkRetirementStandsAlone() {
        if (retiresCluster()) {
            var tags = new TreeMap<ServerName, List<String>>();
            context.reachableMembers().stream()
                    .filter(finalHosts()::contains)
                    .forEach(server -> tags.put(server, context.tagsOf(server)));
            ClusterRetirement.refuseUnlessAlone(leavingMembers, findServersOfNewClusters(), tags, placements::tagsOf)
                    .ifPresent(findings::addRefusal);
        }
    }

    private void checkRunningServersAreMembers() {
        var outsiders = new TreeSet<>(Lists.without(context.runningNonMembers(), findFailedJoins()));
        outsiders.removeIf(server -> !change.changes(server));
        change.lostServers().stream().filter(context::isRunning).forEach(outsiders::add);
        outsiders.removeAll(context.runningStandIns());
        if (!outsiders.isEmpty()) {
            findings.addRefusal(NonMembers.refuse(List.copyOf(outsiders)));
        }
    }

    private List<ServerName> findFailedJoins() {
        return NonMembers.findFailedJoins(context).stream()
                .filter(server ->
                        change.changes(server) && !change.lostServers().contains(server))
                .toList();
    }

    /** The time at which a server loaded its configuration is the only evidence of a reload. */
    private void checkReloadCanBeVerified(ServerName server) {
        if (context.snapshot()
                .server(server)
                .filter(state -> state.live().configLoadTime() == null)
                .isPresent()) {
            findings.refuse(Reason.RELOAD_UNVERIFIABLE, """
                Cannot verify a reload of server `%s`. It did not report when it last loaded its configuration.

                Run this command again. If you use `--snapshot`, take a new snapshot first.""", server);
        }
    }

    private void checkDisplacedReplicasHaveServers(StreamAssessment stream) {
        if (isRetired(stream.targetCluster()) && !peersToLeave(stream).isEmpty()) {
            findings.addRefusal(Refusal.ofLiteral(
                    Reason.TOO_FEW_SERVERS, """
                    Cluster `%s` cannot be retired: it has stream `%s`, and this plan does not move it.
                    Declare the stream with a placement in another cluster, and pass the credentials of its account. %s""", stream.targetCluster(), stream.id(), describeMoveByOwner(stream)));
            return;
        }
        int candidates = placements.forStream(stream).candidates(stream.tags()).size();
        DisplacedReplicas.refuseUnlessPlaced(
                        stream.id(), finalReplicas(stream), stream.tags(), peersToLeave(stream), candidates)
                .ifPresent(findings::addRefusal);
    }

    private String describeMoveByOwner(StreamAssessment stream) {
        if (UnsafeMove.isPossible(stream.replicas(), context.version())) {
            return UnsafeMove.ONLY_BY_APPLY;
        }
        List<String> options = Lists.concat(
                CliCommands.clusterOptions(context.cluster().clusterNames().get(0)), List.of("--tag="));
        return "Or let its owner move it: "
                + Messages.quoteVerbatim(CliCommands.forOwner("edit -f", options, stream.name())) + ".";
    }

    private void checkPartialChangeHasEnoughServers(StreamAssessment stream) {
        int replicas = context.declarationOf(stream).map(StreamSpec::replicas).orElse(0);
        List<String> tags = targets.tags(stream);
        int candidates = placements.forStream(stream).candidates(tags).size();
        if (change.partial()
                && candidates < replicas
                && isInScope(stream)
                && !targets.isDeferred(stream)
                && !stream.hasStandInPeer(context)) {
            findings.refuse(Reason.TOO_FEW_SERVERS, """
                Stream `%s` has too few servers. It needs %s with the tags %s, but only %s would have them after
                this partial change.

                Add `--target` for the servers that get these tags, or omit `--target`.""", stream.id(), replicas, tags, candidates);
        }
    }

    // Steps

    @Override
    protected PlanResult buildSteps() {
        warnIfEvacuationEnds();
        steps.cluster()
                .addPreflightCheck(
                        Lists.without(context.reachableServers().keySet(), leavingMembers),
                        Lists.without(change.lostServers(), context.runningStandIns()));
        replacedOrigins.addAttestations(steps);
        findFailedJoins().forEach(this::restartToJoin);
        awaitMovesUnderWay();
        deletedStreams.forEach(this::deleteStream);
        joinServers(
                Lists.without(joiningMembers, findServersOfNewClusters()),
                "The server is new in the topology. Servers join one at a time, because each raises the" + " quorum.");
        startServersWithoutJetStream();
        leavingMembers.forEach(steps.servers()::addCordon);
        if (!retiresCluster()) {
            reloadAndRestartServers(context.reachableServers().keySet());
        }
        joinServers(
                findServersOfNewClusters(),
                "The server's cluster is new, and the others have their gateways to it by now. Servers join one at a"
                        + " time, because each raises the quorum.");
        replacedOrigins.addSteps(steps, findings);
        consumerChanges.forEach(consumers -> consumers.addEarlySteps(steps, findings));
        var claims = new SubjectClaims(context.streams().stream().map(StreamAssessment::state), findClaims());
        streamEdits.forEach(edit -> edit.addReleasingStep(steps, findings, claims));
        List<StreamSpec> missingStreams = findMissingStreams();
        missingStreams.forEach(this::createStream);

        streamEdits.forEach(edit -> edit.addRemainingStep(steps, findings, claims));
        context.streams(stream -> !keepsPlacement(stream) && canChangePeers(stream))
                .forEach(this::moveToGoal);
        retainedTags.forEach(this::removeRetainedTags);
        context.streams(this::keepsPlacement).forEach(this::moveToGoal);

        refills.restoreConsumers();
        consumerChanges.forEach(consumers -> consumers.addSteps(steps, findings));
        removeServers(serversToRemove());
        if (retiresCluster()) {
            reloadAndRestartServers(Lists.without(context.reachableServers().keySet(), serversToRemove()));
        }
        change.reroute().forEach(server -> configureServer(server, List.of()));
        LeaderScope leaders = change.partial() ? LeaderScope.INVOLVED_STREAMS : LeaderScope.ALL;
        missingStreams.forEach(spec -> spreadQuorum(spec, targets.findTags(spec).orElseThrow()));
        spreadQuorums(leaders);
        streamEdits.forEach(edit -> edit.addStepAfterMove(steps, findings));
        missingStreams.forEach(
                spec -> moveLeaderToPreferredSite(spec, targets.findTags(spec).orElseThrow()));
        addWarnings();
        String subject = change.partial() ? "The selected part of the cluster" : "The cluster";
        List<PlanWarning> deferred = describeDeferredChanges();
        deferred.forEach(findings::warn);
        String match = change.lostServers().isEmpty()
                ? " matches the topology."
                : " matches the topology as far as it can without " + describeLostServers() + ".";
        return finishWithLeadersAndVerification(leaders, describeStrategy(), appendWarnings(subject + match, deferred));
    }

    private List<ServerModel> findServersOfNewClusters() {
        Set<String> running = context.reachableServers().values().stream()
                .map(ServerState::cluster)
                .collect(Collectors.toSet());
        return joiningMembers.stream()
                .filter(server -> context.cluster().isSuperCluster() && !running.contains(server.cluster()))
                .toList();
    }

    private boolean retiresCluster() {
        return leavingMembers.stream()
                .anyMatch(server -> isRetired(context.streamClusters().ofServer(server)));
    }

    private boolean isRetired(@Nullable String cluster) {
        return cluster != null && !context.cluster().clusterNames().contains(cluster);
    }

    private void restartToJoin(ServerName server) {
        steps.servers()
                .restart(server, context.reachableMembers())
                .addWithReason("The server runs, but has not joined the meta group. On this version, a server can"
                        + " start in a state in which it sends no Raft messages until it restarts.");
    }

    private String describeLostServers() {
        return ServerPhrase.of(context.input().topology(), change.lostServers()).text();
    }

    private List<PlanWarning> describeDeferredChanges() {
        var warnings = new ArrayList<PlanWarning>();
        List<StreamId> displaced =
                context.streamIds(stream -> change.changes(stream.id()) && targets.isDeferred(stream));
        if (!displaced.isEmpty()) {
            warnings.add(new FollowUpWarning.PlacementAwaitsFailback(displaced));
        }
        List<StreamId> uncreated = context.missingStreams().stream()
                .filter(spec -> targets.findTags(spec).isEmpty())
                .map(StreamId::of)
                .filter(change::changes)
                .toList();
        if (!uncreated.isEmpty()) {
            warnings.add(new FollowUpWarning.CreationAwaitsFailback(uncreated));
        }
        return warnings;
    }

    private void deleteStream(StreamAssessment stream) {
        LossEntry loss = LossReport.forDeletedStream(stream);
        findings.addLoss(loss);
        steps.streams().delete(stream.state()).addWithReason(loss.reason());
        List<StreamId> copies = context.streams(other -> other.account().equals(stream.account()))
                .filter(other -> CopyingStreams.originsOf(other.state()).contains(stream.name()))
                .map(StreamAssessment::id)
                .toList();
        if (!copies.isEmpty()) {
            findings.warn(new DataWarning.OriginDeleted(copies, stream.id()));
        }
    }

    private void startServersWithoutJetStream() {
        var othersRun =
                new Running(List.copyOf(context.serversWithoutJetStream().keySet()));
        for (ServerModel model : context.cluster().servers()) {
            if (!model.votes() && change.changes(model.name()) && !context.isRunning(model.name())) {
                steps.servers()
                        .start(model, Store.EMPTY, Readiness.REACHABLE)
                        .requires(othersRun)
                        .addWithReason(
                                "The server is new in the topology. It runs without JetStream, so no quorum depends on it.");
            }
        }
    }

    private void reloadAndRestartServers(Collection<ServerName> running) {
        change.reload().forEach(server -> configureServer(server, List.of()));
        if (change.restart().isEmpty() && reboots.isEmpty()) {
            return;
        }
        var members = new TreeSet<>(running);
        members.addAll(ServerModel.names(Lists.without(joiningMembers, findServersOfNewClusters())));
        var order = new RollingRestart(context, steps, members);
        refills.addSteps(
                findFixedOrder().isPresent() ? List.of() : refills.findDrained(),
                servers -> restartInOrder(order, servers),
                findings);
        List<ServerName> restarted = refills.servers().isEmpty() ? change.restart() : List.of();
        if (restarted.isEmpty() && reboots.isEmpty()) {
            return;
        }
        Runnable addRestarts = () -> {
            restartInOrder(order, restarted);
            reboots.addSteps(order, steps.servers());
        };
        if (reboots.hasSharedHost()) {
            withoutThirdReplicas(addRestarts);
        } else {
            withThirdReplicas(addRestarts);
        }
    }

    private Optional<List<ServerName>> findFixedOrder() {
        return Optional.ofNullable(context.input().source().intermediate())
                .map(IntermediateConfiguration::previousCredentials)
                .map(previous -> previous.order());
    }

    private void restartInOrder(RollingRestart order, List<ServerName> servers) {
        findFixedOrder()
                .ifPresentOrElse(
                        fixed -> order.restartInFixedOrder(
                                fixed.stream().filter(servers::contains).toList(), this::configureServer),
                        () -> order.restart(servers, this::configureServer));
    }

    private void withoutThirdReplicas(Runnable addRestarts) {
        List<StreamId> interrupted = context.streamIds(stream -> stream.replicas() == 2);
        if (!interrupted.isEmpty()) {
            findings.warn(new AvailabilityWarning.RebootInterruptsTwoReplicas(interrupted));
        }
        addRestarts.run();
    }

    private void configureServer(ServerName server, List<ServerName> serversThatMustBeUp) {
        ServerModel model = context.runningModel(server).orElse(null);
        ServerState observed = context.reachableServers()
                .getOrDefault(server, context.serversWithoutJetStream().get(server));
        if (model == null || observed == null) {
            return; // It leaves, or it joins with its new configuration.
        }
        boolean emptiesStore = refills.servers().contains(server);
        List<String> retained = obsoleteTags(server).stream()
                .filter(tag -> !emptiesStore && context.streams().stream().anyMatch(stream -> dropsTag(stream, tag)))
                .toList();
        String reason = explainConfiguring(server);
        if (!retained.isEmpty()) {
            retainedTags.put(server, retained);
            reason += " The server keeps "
                    + Messages.quoteAllWithSuffix(
                            retained, " until no stream needs it there.", " until no stream needs them there.");
        }
        var action = new ConfigureServer(
                server,
                Lists.concat(model.tags(), retained),
                change.restart().contains(server),
                context.isRunningStandIn(server) ? Role.STAND_IN : null,
                context.input().source().describeIntermediate(),
                emptiesStore);
        StepDraft step = steps.servers().configure(model, action, observed, serversThatMustBeUp);
        if (emptiesStore) {
            refills.addRestart(server, step);
        } else {
            step.addWithReason(reason);
        }
    }

    private String explainConfiguring(ServerName server) {
        if (change.reroute().contains(server)) {
            return "Only the routes change. This reload comes last, because a server closes every route that"
                    + " is not in its new list.";
        }
        if (change.restart().contains(server)) {
            return "Some changed settings need a restart. The next server restarts when this one is current"
                    + " again.";
        }
        return "All changed settings can be reloaded. Clients stay connected, unless their user was"
                + " removed or their password changed.";
    }

    private void removeRetainedTags(ServerName server, List<String> tags) {
        ServerModel model = context.model(server).orElseThrow();
        steps.servers()
                .retag(model, model.tags(), "add " + Messages.quoteAll(tags) + " again")
                .addWithReason("No stream needs " + Messages.quoteAll(tags) + " on this server any more.");
    }

    /** Creates a declared stream, from its backup if the plan was given one. */
    private void createStream(StreamSpec spec) {
        StreamId id = StreamId.of(spec);
        List<String> tags = targets.findTags(spec).orElseThrow();
        Backup backup = context.input().backups().get(id);
        String reason = "The stream is in the topology, but not in the cluster.";
        if (backup == null) {
            steps.streams().createKeepingCopies(spec, tags).addWithReason(reason);
        } else {
            steps.streams().restore(id, spec.replicas(), tags, backup).addWithReason(reason);
            findings.addLoss(LossEntry.withoutSurvivor(id, spec.replicas(), "").restoredFrom(backup));
        }
    }

    private void moveToGoal(StreamAssessment stream) {
        String reason = keepsPlacement(stream)
                ? "A server with a replica is being removed, or no longer matches the stream's placement."
                : "The topology declares this placement.";
        moves.moveToGoal(
                stream,
                new StreamMoves.Goal(targets.tags(stream), finalReplicas(stream), peersToLeave(stream), reason));
    }

    /** Returns the leaving members, undeclared servers that were removed but still run, and leftover arbiters. */
    private List<ServerName> serversToRemove() {
        var servers = new ArrayList<>(leavingMembers);
        servers.addAll(context.findRunning(server -> server.jetstream() == ServerState.JetStream.DISABLED
                && context.model(server.name()).isEmpty()
                && change.changes(server.name())));
        servers.addAll(arbitersToRemove());
        return servers;
    }

    /**
     * Returns the arbiters that an evacuation left behind, the unreachable ones first. A partial change keeps those that it
     * does not name. The only survivor of a failover, which could commit nothing alone, and the survivors of an offline cluster
     * keep all.
     */
    private List<ServerName> arbitersToRemove() {
        if (!context.offlineClusters().isEmpty()
                || (!change.lostServers().isEmpty() && context.survivors().size() == 1)) {
            return List.of();
        }
        var arbiters = new TreeSet<>(context.reachableArbiters());
        context.metaMembers().stream()
                .filter(member -> context.roleOf(member) == Role.ARBITER)
                .forEach(arbiters::add);
        arbiters.removeIf(arbiter -> !change.changes(arbiter));
        return Lists.concat(context.filterUnreachable(arbiters), context.filterReachable(arbiters));
    }

    // The final state of streams

    /**
     * Returns whether a stream may change: it is targeted, or a targeted server cannot change unless the stream does.
     */
    private boolean isInScope(StreamAssessment stream) {
        return change.changes(stream.id())
                || refills.findReplicasToRestore(stream).isPresent()
                || stream.peers().stream().anyMatch(leavingMembers::contains)
                || change.onlyServers().stream()
                        .flatMap(server -> obsoleteTags(server).stream())
                        .anyMatch(tag -> dropsTag(stream, tag));
    }

    private boolean keepsPlacement(StreamAssessment stream) {
        return !stream.changesCluster() && Tag.areEquivalent(stream.tags(), targets.tags(stream));
    }

    private int finalReplicas(StreamAssessment stream) {
        if (!canChangePeers(stream)) {
            return stream.replicas();
        }
        return refills.findReplicasToRestore(stream)
                .filter(original -> context.declarationOf(stream).isEmpty())
                .orElseGet(() -> targets.replicas(stream));
    }

    private boolean canChangePeers(StreamAssessment stream) {
        return (!stream.isDegraded() || stream.isMoveUnderWay(context)) && isInScope(stream);
    }

    /**
     * Returns the peers of a stream that keeps its placement which leave the cluster or will no longer match its tags.
     */
    private List<ServerName> peersToLeave(StreamAssessment stream) {
        if (!keepsPlacement(stream)) {
            return List.of();
        }
        return placements.forStream(stream).peersOutside(stream.peersAfterMove(context), targets.tags(stream)).stream()
                .filter(peer -> !change.lostServers().contains(peer))
                .filter(peer -> change.changes(peer) || change.changes(stream.id()))
                .toList();
    }

    /** Returns the tags that a server runs with but that the topology no longer gives it. */
    private List<String> obsoleteTags(ServerName server) {
        return context.runningModel(server)
                .map(model -> TagLists.missing(model.tags(), context.tagsOf(server)))
                .orElse(List.of());
    }

    /** Returns whether a stream's placement has a tag now, but not after the change. */
    private boolean dropsTag(StreamAssessment stream, String tag) {
        return Tag.normalizeAll(stream.tags()).contains(tag)
                && !Tag.normalizeAll(targets.tags(stream)).contains(tag);
    }

    // Texts for the operator

    /** Converging also ends an evacuation, although the operator may only want to change the topology. */
    private void warnIfEvacuationEnds() {
        List<ServerName> evacuated = context.snapshot().drainedServers(context.cluster()).stream()
                .filter(change::changes)
                .toList();
        if (!evacuated.isEmpty()) {
            findings.warn(new ServerWarning.DrainEnds(evacuated, arbitersToRemove()));
        }
    }

    private void addWarnings() {
        if (change.lostServers().isEmpty()) {
            leaveLostStreamsToOwners();
            if (!change.restart().isEmpty()) {
                leaveSuspectedStreamsToOwners();
            }
        } else {
            leaveUnrecoveredStreamsToOwners();
        }
        if (!leavingMembers.isEmpty() && !joiningMembers.isEmpty()) {
            findings.warn(new ServerWarning.SeparateAddressesNeeded(ServerModel.names(joiningMembers), leavingMembers));
        }
        if (!leavingMembers.isEmpty()) {
            findings.warn(new ServerWarning.RemovedServersMustStayDown(leavingMembers));
        }
        warnAboutNewPasswords();
        RouteVariableWarnings.find(context.input(), change).ifPresent(findings::warn);
    }

    private void warnAboutNewPasswords() {
        List<String> users = context.cluster().access().accounts().stream()
                .flatMap(account -> account.users().stream())
                .filter(user -> user.user() != null
                        && user.password() instanceof Password.Environment password
                        && change.settings().contains(SettingChange.nameOfVariable(password.variable())))
                .map(UserSpec::id)
                .toList();
        if (!users.isEmpty()) {
            findings.warn(new ServerWarning.PasswordsChange(users));
        }
    }

    private String describeStrategy() {
        String approach = "Servers change one at a time; streams may change in parallel.";
        if (!change.lostServers().isEmpty()) {
            approach = "The cluster stays failed over from " + describeLostServers() + ". " + approach;
        }
        if (change.settings().isEmpty()) {
            return approach;
        }
        return approach + " Changed server settings: " + Messages.quoteAll(change.settings()) + "."
                + ObservedConfiguration.describe(change.observed());
    }
}
