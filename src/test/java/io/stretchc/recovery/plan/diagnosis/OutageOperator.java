package io.stretchc.recovery.plan.diagnosis;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.status.Instruction;
import io.stretchc.cluster.status.Invariant;
import io.stretchc.cluster.status.Verdict;
import io.stretchc.cluster.status.checks.CheckContext;
import io.stretchc.cluster.status.checks.ConfigComparison;
import io.stretchc.cluster.status.checks.HealthChecks;
import io.stretchc.compiler.resolve.FailureScope;
import io.stretchc.compiler.resolve.ResolvedTopology;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.SiteName;
import io.stretchc.recovery.plan.AfterRecovery;
import io.stretchc.recovery.plan.LostSite;
import io.stretchc.recovery.plan.OwnerTask;
import io.stretchc.recovery.plan.Plan;
import io.stretchc.recovery.plan.PlanAccount;
import io.stretchc.recovery.plan.PlanInput;
import io.stretchc.recovery.plan.PlanResult;
import io.stretchc.recovery.plan.Recommendation;
import io.stretchc.recovery.plan.Refusal;
import io.stretchc.recovery.plan.Scenario;
import io.stretchc.recovery.plan.Tenants;
import io.stretchc.recovery.plan.context.Lists;
import io.stretchc.recovery.plan.diagnosis.OutageDesign.StreamDesign;
import io.stretchc.recovery.plan.warning.ObservationWarning;
import io.stretchc.recovery.run.PlannedEnd;
import io.stretchc.recovery.simulate.ModelCluster;
import io.stretchc.recovery.simulate.StreamGroup;
import io.stretchc.recovery.simulate.World;
import io.stretchc.recovery.steps.DeleteStream;
import io.stretchc.recovery.steps.Step;
import io.stretchc.recovery.steps.StreamAction.MoveStream;
import io.stretchc.recovery.steps.StreamAction.RemoveStreamPeer;
import io.stretchc.recovery.steps.StreamAction.ScaleStream;
import io.stretchc.recovery.steps.StreamId;
import io.stretchc.release.Quorum;
import io.stretchc.release.Technique;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Takes a simulated cluster through an outage and back, and does only what stretchc prints: it applies plans, runs the
 * commands that they leave to owners, and follows refusals. It cannot start a lost server. It fails if a plan is unsafe,
 * if the advice leads nowhere, or if a stream with a surviving replica ends without its messages or a leader.
 */
final class OutageOperator {
    private static final int MAX_COMMANDS = 12;
    private static final Pattern OWNER_COMMAND = Pattern.compile("nats stream [^&`]+");

    private final Outage outage;
    private final ModelCluster cluster;
    private final List<String> transcript = new ArrayList<>();
    private final Set<String> events = new TreeSet<>();

    private final Map<ServerName, Integer> generations = new TreeMap<>();
    private final List<String> lost = new ArrayList<>();

    /** The servers that are down, but not lost. */
    private final List<ServerName> stopped = new ArrayList<>();

    /** The streams that have had a replica on a running server at all times. */
    private final List<StreamId> surviving = new ArrayList<>();

    /** The streams that a plan has advised to delete. */
    private final Set<StreamId> unrecovered = new TreeSet<>();

    private OutageDesign design;
    private ResolvedTopology topology;
    private @Nullable Technique technique;

    OutageOperator(Outage outage) {
        this.outage = outage;
        design = outage.design();
        technique = outage.technique();
        topology = design.topology(generations);
        cluster = new ModelCluster(topology, design.version());
        for (StreamDesign stream : design.streams()) {
            cluster.addStream(stream.id(), stream.tags(), stream.peers());
            surviving.add(stream.id());
        }
    }

    /** Returns the commands and answers so far. */
    List<String> transcript() {
        return transcript;
    }

    /** Returns the scenarios, techniques and reasons of refusals that have occurred. */
    Set<String> events() {
        return events;
    }

    void run() {
        lose(outage.firstLoss());
        List<ServerName> second = cluster.findRunning(List.of(outage.secondFailure()));
        if (outage.sequel() == Outage.Sequel.SERVER_DOWN && leavesAServer(second)) {
            transcript.add("down: " + second);
            stopped.addAll(second);
            cluster.kill(second);
        }
        failOver();

        boolean losesMore = outage.sequel() == Outage.Sequel.SERVER_LOST || outage.sequel() == Outage.Sequel.SITE_LOST;
        if (losesMore && leavesAServer(cluster.findRunning(List.of(outage.secondFailure())))) {
            if (!outage.repeatsFirstLoss()) {
                lost.clear();
            }
            lose(List.of(outage.secondFailure()));
            failOver();
        }
        failBack();
    }

    private boolean leavesAServer(List<ServerName> failing) {
        return cluster.world().reachableServers().stream()
                .anyMatch(server -> !failing.contains(server)
                        && !Objects.requireNonNull(cluster.world().nodes().get(server))
                                .role()
                                .votesOnly());
    }

    private void lose(List<String> serversAndSites) {
        transcript.add("lost: " + serversAndSites);
        lost.addAll(serversAndSites);
        cluster.kill(cluster.findRunning(serversAndSites));
        surviving.removeIf(stream -> !cluster.hasMessages(stream));
    }

    private void failOver() {
        // `status` and `plan` without options try several scenarios, none of which may be unsafe.
        selector().decide();
        repeatUntilDone(this::planFailover);
        if (!stopped.isEmpty()) {
            startStoppedServers();
            repeatUntilDone(this::planFailover);
        }
        surviving.forEach(this::assertWritable);
        if (!Technique.RESCUE.worksOn(design.version())) {
            assertThat(cluster.world().meta().peers()).as("the meta group").hasSizeGreaterThan(1);
        }
    }

    private void failBack() {
        technique = null;
        repeatUntilDone(() -> plan(List.of()));
        deleteUnrecoveredStreams();
        repeatUntilDone(() -> plan(List.of()));
        assertThat(HealthChecks.evaluateInvariants(
                        new CheckContext(topology, observe(), null, null, ConfigComparison.UNKNOWN)))
                .as("missing streams after the failback")
                .noneMatch(finding -> finding.invariant() == Invariant.IV201 && finding.verdict() == Verdict.BROKEN);
        World end = cluster.world();
        assertThat(end.meta().peers())
                .as("the meta group after the failback")
                .hasSameSizeAs(OutageDesign.serversOf(design.sizes()))
                .isEqualTo(end.reachableServers());
        for (StreamId id : surviving) {
            assertWritable(id);
            StreamGroup stream = stream(id);
            assertThat(stream.peers().keySet())
                    .as("the peers of %s after the failback", id)
                    .hasSize(stream.replicas())
                    .isSubsetOf(end.reachableServers());
        }
    }

    /** This comes last, because no plan may depend on it. */
    private void deleteUnrecoveredStreams() {
        for (StreamId id : unrecovered) {
            if (id.in(observe())
                    .filter(stream -> stream.live().replicas().isEmpty())
                    .isPresent()) {
                assertThat(surviving).as("streams that must not be deleted").doesNotContain(id);
                runAsOwner(id, "nats stream rm -f " + id.name());
            }
        }
    }

    private void assertWritable(StreamId id) {
        assertThat(cluster.hasMessages(id)).as("%s has its messages", id).isTrue();
        assertThat(stream(id).leader()).as("the leader of %s", id).isNotNull();
    }

    private boolean isDeclared(StreamId id) {
        return topology.source().streams().stream().map(StreamId::of).anyMatch(id::equals);
    }

    private StreamGroup stream(StreamId id) {
        return Objects.requireNonNull(cluster.world().streams().get(id));
    }

    // Plans

    private PlanResult planFailover() {
        return lost.isEmpty()
                ? new PlanResult.NothingToDo("Every lost server has a replacement.")
                : plan(List.of("--lost", FailureScope.encode(lost).text()));
    }

    /** Acts on the answers of {@code plan} until it has nothing to do. */
    private void repeatUntilDone(Supplier<PlanResult> planning) {
        for (int command = 0; command < MAX_COMMANDS; command++) {
            PlanResult result = planning.get();
            if (result instanceof PlanResult.NothingToDo nothing) {
                runAsTenant(nothing.why());
                return;
            }
            actOn(result);
        }
        throw new AssertionError("`plan` never has nothing to do");
    }

    private PlanResult plan(List<String> options) {
        transcript.add("plan " + String.join(" ", options));
        if (!options.isEmpty()) {
            assertThat(options).as("options that this test knows").hasSize(2).containsAnyOf("--lost", "--rebuild");
            var scope = new SiteName(options.get(1));
            return options.contains("--lost")
                    ? selector().planWithout(scope)
                    : Tenants.result(input().withFailureScope(scope), new Scenario.Restore(scope));
        }
        Recommendation recommendation = selector().decide().recommendation();
        if (recommendation instanceof Recommendation.LossQuestion question) {
            return question.ifLost();
        }
        return recommendation instanceof Recommendation.Proposal proposal
                ? proposal.result()
                : (PlanResult) recommendation;
    }

    private void actOn(PlanResult result) {
        if (result instanceof PlanResult.Planned planned) {
            if (!stopped.isEmpty() && mustStartServersFirst(planned.plan())) {
                startStoppedServers();
            } else {
                apply(planned.plan());
            }
        } else if (result instanceof PlanResult.Refused refused) {
            follow(refused.reasons().get(0));
        }
    }

    /**
     * Reads the warnings about the stopped servers. The operator knows the streams that the plan cannot detect, and accepts
     * the plan unless most replicas of one of them are lost.
     */
    private boolean mustStartServersFirst(Plan plan) {
        assertThat(plan.warnings()).as("the warnings").anyMatch(warning -> warning.contains("to repair them"));
        ClusterSnapshot snapshot = observe();
        List<StreamId> unlisted = surviving.stream()
                .filter(id -> id.in(snapshot).isEmpty() && !isDeclared(id))
                .toList();
        if (unlisted.isEmpty()) {
            return false;
        }
        events.add("unlisted");
        boolean isOutvoted = unlisted.stream()
                .map(id -> stream(id).peers().keySet())
                .anyMatch(
                        peers -> Quorum.isReached(Lists.without(peers, stopped).size(), peers.size()));
        var warning = new ObservationWarning.StreamsOnUnreachableMembersUnlisted(stopped, /* mayBeOutvoted= */ true);
        assertThat(plan.warnings())
                .as("the warnings about %s", unlisted)
                .anyMatch(text -> isOutvoted ? text.equals(warning.text()) : text.contains("only surviving replicas"));
        return isOutvoted;
    }

    private void apply(Plan plan) {
        transcript.add("  " + String.join(" ", plan.scenario().words()) + ": " + LostSite.ids(plan));
        events.add(plan.scenario().word());
        Stream.ofNullable(plan.strategy().technique()).map(Technique::toString).forEach(events::add);
        ResolvedTopology scoped =
                input().withFailureScope(plan.scenario().site()).topology();

        assertStartsNoStandbyInLostSite(plan);
        List<StreamId> returningUnseen = findLostStreamsThatReturnUnseen(plan);
        cluster.apply(plan, scoped);
        if (plan.scenario() instanceof Scenario.Replace replace) {
            lost.remove(replace.server().text());
        }

        assertThat(new PlannedEnd(scoped, plan)
                        .broken(observe(), null, plan.scenario().lost()))
                .as("the verification of `apply`")
                .allMatch(violation -> violation.startsWith(Invariant.IV202.name())
                        && returningUnseen.stream().anyMatch(id -> violation.contains(id.path())));
        if (plan.warnings().stream().anyMatch(warning -> warning.contains("`nats stream rm -f STREAM`"))) {
            plan.losses().stream()
                    .filter(loss -> loss.impact().hasNoSurvivor())
                    .forEach(loss -> unrecovered.add(loss.id()));
        }
        for (PlanAccount account : plan.accounts()) {
            for (OwnerTask task : account.tasks()) {
                task.commands().forEach(command -> runAsOwner(new StreamId(account.id(), task.stream()), command));
            }
        }
    }

    /**
     * A lost stream that the plan cannot list comes back empty if servers return under the names of its peers. The
     * verification then rightly reports the replicas that it lacks.
     */
    private List<StreamId> findLostStreamsThatReturnUnseen(Plan plan) {
        if (!(plan.scenario() instanceof Scenario.Restore restore && restore.sameNames())) {
            return List.of();
        }
        ClusterSnapshot seen = observe();
        return cluster.world().streams().keySet().stream()
                .filter(id -> !surviving.contains(id) && id.in(seen).isEmpty())
                .toList();
    }

    private void assertStartsNoStandbyInLostSite(Plan plan) {
        List<String> lostSites = Lists.concat(outage.firstLoss(), lost);
        assertThat(plan.steps().stream().map(Step::action))
                .filteredOn(action -> action.startedServer() != null
                        && action.role() != null
                        && action.role().votesOnly())
                .as("the standbys that the plan starts")
                .noneMatch(action -> lostSites.contains(String.valueOf(action.site())));
    }

    /** Runs the commands in a text, each of which ends with the name of a stream. */
    private void runAsTenant(String text) {
        OWNER_COMMAND
                .matcher(text)
                .results()
                .map(found -> found.group().strip())
                .forEach(command -> runAsOwner(
                        new StreamId(OutageDesign.TENANT, command.substring(command.lastIndexOf(' ') + 1)), command));
    }

    private void runAsOwner(StreamId stream, String command) {
        transcript.add("  " + command);
        List<String> words = List.of(command.replace("'", "").split(" "));
        List<String> replicas = valuesOf("--replicas=", words);
        if (words.contains("rm")) {
            cluster.runCommand(new DeleteStream(stream, List.of()));
        } else if (words.contains("peer-remove")) {
            cluster.runCommand(
                    new RemoveStreamPeer(stream, new ServerName(words.get(words.size() - 1)).peerId(), null));
        } else if (!replicas.isEmpty()) {
            cluster.runCommand(new ScaleStream(stream, Integer.parseInt(replicas.get(0))));
        } else if (!words.contains("step-down") && !words.contains("until")) {
            cluster.runCommand(new MoveStream(stream, valuesOf("--tag=", words)));
        }
    }

    private static List<String> valuesOf(String option, List<String> words) {
        return words.stream()
                .filter(word -> word.startsWith(option) && !word.equals(option))
                .map(word -> word.substring(option.length()))
                .toList();
    }

    // Refusals

    private void follow(Refusal refusal) {
        transcript.add("  " + refusal.reason() + ": " + refusal.problem() + " " + refusal.remedy());
        events.add(refusal.reason().name());
        String remedy = refusal.remedy();
        Optional<List<String>> command = refusal.suggestedRemedy().instructions().stream()
                .filter(Instruction.Stretchc.class::isInstance)
                .map(Instruction.Stretchc.class::cast)
                .filter(stretchc -> stretchc.subcommand().equals("plan"))
                .map(Instruction.Stretchc::options)
                .findFirst();
        if (remedy.startsWith("Start") && !stopped.isEmpty()) {
            startStoppedServers();
        } else if (remedy.contains("Omit `--technique`") && technique != null) {
            technique = null;
        } else if (remedy.contains("under `arbiters`") && !design.declaresArbiters()) {
            edit(design.withArbiters());
        } else if (!refusal.serversWithoutStandIn().isEmpty()) {
            edit(design.withStandIns(refusal.serversWithoutStandIn(), remedy.replaceAll(".*--site (\\w+).*", "$1")));
        } else if (remedy.contains("`replacements") && design.replacements() == 0) {
            edit(design.withReplacements());
            command.ifPresent(options -> actOn(plan(options)));
        } else if (remedy.startsWith("Have its owner run")) {
            runAsTenant(remedy);
        } else if (remedy.contains("omit the servers and sites that an earlier failover has removed")
                && lost.size() > 1
                && lost.removeAll(outage.firstLoss())) {
            transcript.add("  without the servers that were removed");
        } else if (remedy.contains("generation: ") && recordGenerations()) {
            edit(design);
        } else if (command.isPresent()
                && command.get().contains("--lost")
                && !lost.containsAll(scopeOf(command.get()))) {
            assertThat(cluster.findRunning(scopeOf(command.get())))
                    .as("running servers to declare lost")
                    .isEmpty();
            lost.addAll(scopeOf(command.get()));
        } else if (command.isPresent() && transcript.size() < 5 * MAX_COMMANDS) {
            actOn(plan(command.get()));
        } else {
            throw new AssertionError("a refusal without a way out: " + refusal.problem() + " " + remedy);
        }
    }

    private static List<String> scopeOf(List<String> options) {
        return FailureScope.decode(new SiteName(options.get(1)));
    }

    private void startStoppedServers() {
        transcript.add("started: " + stopped);
        cluster.start(stopped);
        stopped.clear();
    }

    /** Returns whether a replacement runs that the topology did not have as the current generation. */
    private boolean recordGenerations() {
        Map<ServerName, Integer> before = Map.copyOf(generations);
        OutageDesign.serversOf(design.sizes()).stream()
                .filter(server -> cluster.world().reachableServers().contains(new ServerName(server + ".1")))
                .forEach(server -> generations.put(server, 1));
        return !generations.equals(before);
    }

    private void edit(OutageDesign edited) {
        design = edited;
        topology = design.topology(generations);
    }

    private ScenarioSelector selector() {
        PlanInput input = input();
        return new ScenarioSelector(
                input,
                Tenants::result,
                without -> Tenants.result(
                        input, LostSite.change(List.of(), List.of()).withLostServers(without)),
                Set.of());
    }

    private PlanInput input() {
        return new PlanInput(topology, LostSite.SOURCE, observe(), "sha256:s", technique)
                .withoutCredentialsFor(new TreeSet<>(Set.of(OutageDesign.TENANT)));
    }

    /** Without credentials, only a reachable replica shows a stream. */
    private ClusterSnapshot observe() {
        ClusterSnapshot all = AfterRecovery.withDeclaredSettings(topology, cluster.observe());
        return all.with(
                all.servers(),
                all.meta(),
                all.streams().stream()
                        .filter(stream -> !stream.account().equals(OutageDesign.TENANT)
                                || !stream.live().replicas().isEmpty())
                        .toList());
    }
}
