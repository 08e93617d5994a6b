package io.stretchc.recovery.plan;

import static io.stretchc.recovery.plan.PlanPreconditions.Purpose.ANY;
import static io.stretchc.recovery.plan.PlanPreconditions.Purpose.BRIDGE;
import static io.stretchc.recovery.plan.PlanPreconditions.Purpose.CONVERGE;
import static io.stretchc.recovery.plan.PlanPreconditions.Purpose.EVACUATE;
import static io.stretchc.recovery.plan.PlanPreconditions.Purpose.FALLBACK;
import static io.stretchc.recovery.plan.PlanPreconditions.Purpose.HOME;
import static io.stretchc.recovery.plan.PlanPreconditions.Purpose.PURGE;
import static io.stretchc.recovery.plan.PlanPreconditions.Purpose.READMIT;
import static io.stretchc.recovery.plan.PlanPreconditions.Purpose.RECOVER;
import static io.stretchc.recovery.plan.PlanPreconditions.Purpose.RESTART;
import static io.stretchc.recovery.plan.PlanPreconditions.Purpose.RESTORE;
import static io.stretchc.recovery.plan.PlanPreconditions.Purpose.RETURN;
import static io.stretchc.recovery.plan.PlanPreconditions.Purpose.STILL;
import static io.stretchc.recovery.plan.PlanPreconditions.Purpose.UPGRADE;

import com.google.errorprone.annotations.FormatMethod;
import com.google.errorprone.annotations.FormatString;
import io.stretchc.cluster.status.CensusText;
import io.stretchc.cluster.status.Invariant;
import io.stretchc.cluster.status.ReplacementResolver;
import io.stretchc.compiler.resolve.FailureScope;
import io.stretchc.compiler.resolve.ServerModel;
import io.stretchc.language.diag.Messages;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.ServerVersion;
import io.stretchc.language.topology.Site;
import io.stretchc.language.topology.SiteName;
import io.stretchc.recovery.plan.Refusal.Reason;
import io.stretchc.recovery.plan.context.PlacementSearch;
import io.stretchc.recovery.plan.context.QuorumChoice;
import io.stretchc.recovery.plan.context.Readmission;
import io.stretchc.recovery.plan.context.ReturningServers;
import io.stretchc.recovery.plan.maintenance.RefillPlanner;
import io.stretchc.recovery.steps.ShellWord;
import io.stretchc.recovery.steps.StreamId;
import io.stretchc.release.KnownSettings;
import io.stretchc.release.ServerFact;
import io.stretchc.release.Technique;
import java.util.Collection;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** All that can stand in the way of a plan before its steps are chosen, each with the plans that it stops. */
public final class PlanPreconditions extends RejoinPreconditions {
    /** What a plan is for. A restore under the same names is a readmission. */
    public enum Purpose {
        /** The plan that is due, which is not known yet. */
        ANY,
        /** No stream moves to other servers, as when one is filled again, or when nothing is to be done. */
        STILL,
        RECOVER,
        BRIDGE,
        RESTORE,
        RETURN,
        READMIT,
        REPLACE,
        PURGE,
        FALLBACK,
        HOME,
        UPGRADE,
        CONVERGE,
        /** The same, in which servers restart. */
        RESTART,
        EVACUATE
    }

    /** The plans that go on with members which the topology does not declare any more. */
    private static final Set<Purpose> WITH_LEAVING = Set.of(RECOVER, BRIDGE, RESTORE, RETURN, READMIT);

    private record Check(Set<Purpose> stops, Function<PlanPreconditions, Stream<Refusal>> finds) {}

    /** A group is looked at only if those before it found nothing: what it says would follow from that, or be wrong. */
    private static final List<List<Check>> CHECKS = List.of(
            List.of(all(PlanPreconditions::unknownSite)),
            List.of(all(PlanPreconditions::otherCluster)),
            List.of(
                    all(PlanPreconditions::twoLeaders),
                    all(PlanPreconditions::doubles),
                    all(PlanPreconditions::cutOff),
                    but(PlanPreconditions::strangers, ANY, PURGE, CONVERGE, RESTART),
                    only(PlanPreconditions::noneDeclared, CONVERGE, RESTART),
                    all(PlanPreconditions::tooOld),
                    but(PlanPreconditions::mixed, ANY, PURGE, UPGRADE),
                    only(PlanPreconditions::unknownSettings, CONVERGE, RESTART),
                    all(PlanPreconditions::oddNames),
                    all(PlanPreconditions::switchedOff),
                    all(PlanPreconditions::notServed),
                    only(PlanPreconditions::mute, ANY)),
            List.of(
                    but(PlanPreconditions::leadersBehind, ANY, STILL, RECOVER, BRIDGE),
                    only(PlanPreconditions::unled, RESTORE, READMIT, HOME, UPGRADE, CONVERGE, RESTART, EVACUATE)),
            List.of(only(PlanPreconditions::renamed, UPGRADE), only(PlanPreconditions::unknownServers, READMIT)),
            List.of(
                    only(PlanPreconditions::lostAnswers, RECOVER, BRIDGE),
                    only(PlanPreconditions::unknownStreams, FALLBACK, HOME),
                    only(PlanPreconditions::wholeSites, FALLBACK),
                    only(PlanPreconditions::removedWhileRunning, RESTORE, RETURN, FALLBACK),
                    but(PlanPreconditions::mute, ANY, STILL, PURGE, UPGRADE, CONVERGE, RESTART, EVACUATE),
                    only(PlanPreconditions::noSurvivors, RECOVER, BRIDGE, RESTORE, RETURN),
                    but(PlanPreconditions::unclearMembers, ANY, STILL, PURGE),
                    but(PlanPreconditions::leaderless, ANY, STILL, RECOVER, BRIDGE, RETURN),
                    only(PlanPreconditions::outside, RESTORE, RETURN),
                    only(PlanPreconditions::unconfigured, RETURN),
                    only(
                            PlanPreconditions::silentMembers,
                            RESTORE,
                            RETURN,
                            READMIT,
                            UPGRADE,
                            CONVERGE,
                            RESTART,
                            EVACUATE),
                    only(PlanPreconditions::withoutReplacement, RESTORE),
                    only(PlanPreconditions::formerNames, RESTORE),
                    but(PlanPreconditions::standIns, ANY, STILL, RECOVER, BRIDGE, RESTORE, PURGE),
                    only(PlanPreconditions::givenUp, RETURN),
                    only(PlanPreconditions::tooFew, RETURN),
                    only(PlanPreconditions::replaced, READMIT),
                    only(PlanPreconditions::stillMembers, READMIT),
                    only(PlanPreconditions::holders, READMIT),
                    only(PlanPreconditions::unfinished, RESTORE, READMIT),
                    only(PlanPreconditions::twoReplicas, UPGRADE, RESTART),
                    only(PlanPreconditions::notWhole, UPGRADE, CONVERGE, RESTART, EVACUATE)),
            List.of(
                    only(PlanPreconditions::noFollower, READMIT),
                    only(p -> Stream.ofNullable(QuorumChoice.of(p.facts).refusal()), RECOVER, BRIDGE)));

    private static Check all(Function<PlanPreconditions, Stream<Refusal>> finds) {
        return new Check(EnumSet.allOf(Purpose.class), finds);
    }

    private static Check only(Function<PlanPreconditions, Stream<Refusal>> finds, Purpose first, Purpose... more) {
        return new Check(EnumSet.of(first, more), finds);
    }

    private static Check but(Function<PlanPreconditions, Stream<Refusal>> finds, Purpose first, Purpose... more) {
        return new Check(EnumSet.complementOf(EnumSet.of(first, more)), finds);
    }

    private final List<StreamId> streams;

    PlanPreconditions(
            Purpose purpose,
            PlanningContext facts,
            List<StreamId> streams,
            ReturningServers coming,
            @Nullable Readmission back) {
        super(purpose, facts, coming, back);
        this.streams = streams;
    }

    /** The reasons why there can be no plan; none if it is possible. */
    public static List<Refusal> refusals(Purpose purpose, PlanningContext facts) {
        return new PlanPreconditions(purpose, facts, List.of(), ReturningServers.NONE, null).all();
    }

    /** The same for a plan about some streams, or about servers that come back. */
    List<Refusal> all() {
        return CHECKS.stream()
                .map(group -> group.stream()
                        .filter(c -> c.stops().contains(purpose))
                        .flatMap(c -> c.finds().apply(this))
                        .toList())
                .filter(found -> !found.isEmpty())
                .findFirst()
                .orElse(List.of());
    }

    /** A reason as in {@link Refusal#of}, if something was found. */
    @FormatMethod
    public static Stream<Refusal> refuse(
            boolean found, Reason reason, @FormatString String text, @Nullable Object... values) {
        return found ? Stream.of(Refusal.of(reason, text, values)) : Stream.of();
    }

    /** A command with the names of servers or sites. */
    public static String command(String words, Collection<?> names) {
        return "`stretchc plan " + words
                + names.stream().map(n -> " " + ShellWord.of(n.toString())).collect(Collectors.joining()) + "`";
    }

    /** Names that a person gave, and that neither the topology nor the cluster knows. */
    private Stream<Refusal> unknownSite() {
        if (!facts.hasSite()) {
            return Stream.of();
        }
        List<ServerName> unknown = facts.declaredVotersInSite().isEmpty()
                ? FailureScope.parts(facts.site()).stream().map(ServerName::new).toList()
                : facts.cluster().servers().stream()
                        .filter(s -> !s.declared() && !facts.isPeerOfAnyGroup(s.name()))
                        .map(ServerModel::name)
                        .toList();
        List<SiteName> sites = facts.topology.sites().stream()
                .map(Site::name)
                .filter(n -> !n.equals(facts.site()))
                .toList();
        return refuse(!unknown.isEmpty(), Reason.UNKNOWN_SITE, """
                The topology has no site, and no server, %s, and no group counts such a server.

                Name a site, one of %s, or servers, joined by commas.""", unknown, sites);
    }

    private Stream<Refusal> otherCluster() {
        String name = facts.cluster().name();
        boolean alone = facts.cluster().lone() && facts.snapshot.cluster().isEmpty();
        boolean two = facts.census.twoClusters();
        String who = two
                ? facts.census.otherClusters()
                : "The servers that answer do not belong to the cluster " + Messages.of(name) + ".";
        return refuse(two || (!alone && !facts.snapshot.cluster().equals(name)), Reason.OTHER_CLUSTER, """
                %s

                Check the connection options with `stretchc status`, and connect to servers of this cluster.""", who);
    }

    private Stream<Refusal> twoLeaders() {
        return refuse(facts.census.twoLeaders(), Reason.SPLIT, """
                More than one server claims to be the meta leader: %s.

                Try again in 20 s. If it stays like this, stop the servers of one side first.""", facts.census.claims());
    }

    private Stream<Refusal> doubles() {
        return refuse(!facts.census.doubles().isEmpty(), Reason.MEMBERS_UNCLEAR, """
                More than one process answers under the name %s.

                Stop the process that should not run: `stretchc status` says which one, and on which host.""", facts.census.doubles());
    }

    private Stream<Refusal> cutOff() {
        return refuse(!facts.census.cutOff().isEmpty(), Reason.MEMBERS_UNCLEAR, """
                %s [is not lost: it accepts|are not lost: they accept] connections, but cannot be reached through the
                cluster.

                Repair the link or the routes to [it|them], and do not force a quorum: with one on each side, each would
                acknowledge messages that the other loses. Only if this side has to go on alone, stop [it|them] first.""", facts.census.cutOff());
    }

    /** A site that is lost in the middle of a change comes back before the members leave that are to leave. */
    private Stream<Refusal> strangers() {
        List<ServerName> strangers = facts.census.strangers().stream()
                .filter(n -> !WITH_LEAVING.contains(purpose)
                        || !facts.snapshot.meta().counts(n))
                .toList();
        return refuse(!strangers.isEmpty(), Reason.STRANGER, """
                The cluster has servers that the topology does not declare: %s.

                Use a topology that has them, such as the one before the last change: `git show REV:FILE` prints it. If
                they do not belong to the cluster, stop them.""", strangers);
    }

    /** Such a topology is more likely a mistake than a wish to replace every server at once. */
    private Stream<Refusal> noneDeclared() {
        List<ServerName> running = List.copyOf(facts.reachableServers.keySet());
        boolean none = !running.isEmpty()
                && running.stream().allMatch(name -> facts.model(name).isEmpty());
        return refuse(none, Reason.STRANGER, """
                This change would replace every server at once: the topology declares none of those that run (%s).

                Check that this is the right topology. To replace all servers, add the new ones and apply that; then
                remove the old ones.""", running);
    }

    private Stream<Refusal> tooOld() {
        ServerVersion old = facts.census.tooOld();
        return refuse(old != null, Reason.VERSIONS, """
                nats-server %s answers. The oldest release with plans is %s.

                Recover by hand, then upgrade.""", old, ServerFact.SUPPORTED.since());
    }

    /** Releases differ in how they get a quorum back, which a recovery with a meta leader does not need. */
    private Stream<Refusal> mixed() {
        boolean forced = purpose != RECOVER || facts.leader() == null;
        Stream<String> procedures =
                facts.census.versions().stream().map(v -> Technique.bestOn(v) + " " + Technique.NEW_SERVERS.worksOn(v));
        boolean differ = procedures.distinct().count() > 1;
        return refuse(
                forced && differ && facts.census.tooOld() == null, Reason.MIXED_VERSIONS, """
                The servers run nats-server %s, which need different procedures.

                First start all servers that answer on the same release. If no server is lost, `stretchc plan upgrade`
                does it one at a time.""", facts.census.versions());
    }

    /** The topology was validated for its declared version; during an upgrade, some servers run an older one. */
    private Stream<Refusal> unknownSettings() {
        return facts.cluster().servers().stream()
                .flatMap(model -> facts.snapshot.server(model.name()).stream().flatMap(server -> {
                    List<String> unknown = KnownSettings.unknown(model.extra(), server.version());
                    return refuse(!unknown.isEmpty(), Reason.VERSIONS, """
                            `%s` would not start with its new configuration: it runs nats-server %s, which has no setting %s.

                            Remove the setting, and add it again when all servers are upgraded.""", model.name(), server.version(), unknown);
                }))
                .limit(1);
    }

    /** No nats-server accepts such names, and they could not be displayed. */
    private Stream<Refusal> oddNames() {
        return facts.snapshot.streams().stream()
                .filter(s -> odd(s.name()) || odd(s.account()))
                .limit(1)
                .map(s -> Refusal.of(Reason.NOT_BELIEVABLE, """
                        The snapshot has the stream `%s` of the account `%s`, but no nats-server accepts control
                        characters in a name.

                        Make a new snapshot with `stretchc observe -o FILE`.""", s.name(), s.account()));
    }

    private static boolean odd(String name) {
        return name.isEmpty()
                || (!ShellWord.has(name, "_-") && name.codePoints().anyMatch(Messages::acts));
    }

    /** Such servers were not removed, and their stores hold their copies. */
    private Stream<Refusal> switchedOff() {
        List<ServerName> off = facts.snapshot.switchedOff().stream()
                .filter(facts.declared()::contains)
                .toList();
        return refuse(!off.isEmpty(), Reason.SWITCHED_OFF, """
                The meta group counts %s, but JetStream is off there, as with a full disk.

                Look at the log (`DISABLED`) and the disk of the server, make room, and restart it with its store. If
                the store is gone for good, stop the server, then plan again.""", off);
    }

    /** A plan would take a stream that is not served for one without a copy. */
    private Stream<Refusal> notServed() {
        return facts.streams(f -> f.stream().now().refused() != null)
                .limit(1)
                .map(f -> Refusal.of(
                        Reason.NOT_SERVED, """
                        Servers have the %s, but do not serve it: `%s`.

                        Start these servers on the release that they ran before, then plan again. Do not delete or
                        restore the stream: its copies are in their stores.""", f.label(), f.stream().now().refused()));
    }

    /** What the leader of a stream lacks is lost when the stream moves. */
    private Stream<Refusal> leadersBehind() {
        return facts.streams(f -> f.stream().ahead().isPresent())
                .map(f -> Refusal.of(Reason.LEADER_BEHIND, """
                        The leader of the %s lacks messages that `%s` has. They would be lost if the stream moved.

                        First make that copy lead again: `stretchc plan refill`.""", f.label(), RefillPlanner.fullest(f)));
    }

    /**
     * A server was lost while it moved: nats-server goes on with no other move before that one has ended (2.14.10). A server
     * with full storage leads again when it has room, which a plan can give it.
     */
    private Stream<Refusal> unled() {
        return facts.streams(f -> f.leader() == null && !f.minority() && !f.hasNoSurvivor())
                .filter(f -> facts
                        .findRunning(
                                s -> s.now().usage().full(f.stream().config().storage()))
                        .stream()
                        .noneMatch(f.holders()::contains))
                .map(f -> new Refusal(
                        Reason.UNFINISHED,
                        "The " + f.label() + " has no leader.",
                        Invariant.IV204.wayOut().replace(" TOPOLOGY", "")));
    }

    /** The hosts have the configurations of the names that run. */
    private Stream<Refusal> renamed() {
        List<String> renamed =
                ReplacementResolver.of(facts.input.topology(), facts.snapshot).notes();
        return refuse(!renamed.isEmpty(), Reason.VERSIONS, """
                The topology does not have the names under which servers run now.

                %s Then plan again.""", String.join(" ", renamed));
    }

    private Stream<Refusal> unknownStreams() {
        return streams.stream()
                .filter(wanted -> facts.streams(List.of(wanted)).isEmpty())
                .map(wanted -> Refusal.of(Reason.UNKNOWN_STREAM, """
                                There is no stream `%s` of the account `%s`.

                                Name it as ACCOUNT/STREAM, as `stretchc status` does, or leave out `--stream` for all
                                streams.""", wanted.name(), wanted.account()));
    }

    /** Without a quorum, the servers that do not answer can be given up together, whatever their sites. */
    private Stream<Refusal> lostAnswers() {
        List<ServerName> lost = facts.allNamesInSite();
        List<ServerName> answer = facts.findRunning(s -> lost.contains(s.name()));
        List<ServerName> silent = facts.filterUnreachable(facts.declared());
        String only = facts.quorate() || silent.isEmpty()
                ? ""
                : " If only " + Messages.all(silent) + " should be given up: "
                        + command("--lost", List.of(FailureScope.named(silent))) + ".";
        return refuse(!answer.isEmpty(), Reason.LOST_ANSWERS, """
                The site `%s` was called lost, but these servers answer: %s.

                If the site is back, nothing needs to be forced: see `stretchc status`. If it is to be given up, stop its
                servers first. If these are stand-ins of an unfinished plan, apply that plan again.%s""", facts.site(), answer, only);
    }

    /** Streams that lost a whole site are given up or bridged, which needs other plans. */
    private Stream<Refusal> wholeSites() {
        return facts.topology.sites().stream().flatMap(site -> {
            List<ServerName> servers = facts.declared(site);
            var name = List.of(site.name());
            String next = servers.stream().noneMatch(facts::isPeerOfAnyGroup)
                    ? "It was given up. Bring it back first: " + command("restore --site", name) + "."
                    : (facts.quorate()
                                    ? "Start its servers"
                                    : "If it is expected back with its data: " + command("--away", name))
                            + ". If it is gone for good: " + command("--lost", name) + ".";
            boolean silent = facts.reachableServers.keySet().stream()
                    .noneMatch(n -> facts.siteOf(n).equals(site.name().text()));
            return refuse(!servers.isEmpty() && silent, Reason.WHOLE_SITE, """
                    No server of the site `%s` answers, so this is the loss of a site.

                    %s""", site.name(), next);
        });
    }

    private Stream<Refusal> mute() {
        List<ServerName> mute = facts.snapshot.unheard();
        return refuse(!mute.isEmpty(), Reason.MEMBERS_UNCLEAR, """
                %s So it is unknown what is left of the streams.

                Try again in some seconds, best on a machine near the servers. Do not restart a server that may hold
                the only copy of something.""", CensusText.unheard(mute));
    }

    private Stream<Refusal> noSurvivors() {
        return refuse(facts.survivors.isEmpty(), Reason.SURVIVORS_MISSING, """
                No server outside the site `%s` answers with JetStream on.

                Start the servers of the other sites first.""", facts.site());
    }

    private Stream<Refusal> unclearMembers() {
        String next = facts.snapshot.meta().now().leader() != null
                ? "Remove former members first: `stretchc plan purge`."
                : "Name every server that has joined the cluster and is gone for good: `stretchc plan --lost"
                        + " NAME,NAME`. Or use a topology that declares exactly the servers that have joined, such as the"
                        + " one before the last change: `git show REV:FILE` prints it.";
        int size = facts.snapshot.meta().size();
        return refuse(!facts.membersKnown && !facts.survivors.isEmpty(), Reason.MEMBERS_UNCLEAR, """
                The meta group counts %s members, but neither the topology nor the answers of the servers show which they are.

                %s""", size, next);
    }

    private Stream<Refusal> leaderless() {
        if (facts.snapshot.ungrouped() && facts.cluster().hasMetaGroup()) {
            return refuse(true, Reason.NO_LEADER, """
                    No server has JetStream yet, so there is no meta group that could wait for one of them.

                    Start the servers with their compiled configurations by hand, one after another. `stretchc status`
                    shows when they have a leader.""");
        }
        boolean known = purpose != PURGE && facts.membersKnown;
        ServerName leader = known ? facts.leader() : facts.snapshot.meta().now().leader();
        String next = purpose == RESTORE ? giveUp() : "`stretchc status` says what brings it back.";
        return refuse(facts.cluster().hasMetaGroup() && leader == null, Reason.NO_LEADER, """
                The meta group has no leader with enough followers.

                %s""", next);
    }

    /** Such a stream has no leader during a restart, and no server can take a third replica for that time. */
    private Stream<Refusal> twoReplicas() {
        var homes = new PlacementSearch(facts);
        return facts.streams(f -> f.replicas() == 2 && !homes.fits(f.tags(), 3))
                .map(f -> Refusal.of(Reason.UNFINISHED, """
                        The %s has two replicas, and needs both to accept writes. No third server can hold it while one of them
                        restarts.

                        Give a third server the tags of its placement, %s, and a unique tag of its own.""", f.label(), f.tags()));
    }

    private Stream<Refusal> notWhole() {
        return facts.streams(
                        f -> f.groupSize() > f.replicas() || (f.replicas() > 2 && f.isDegraded() && !f.hasNoSurvivor()))
                .map(f -> new Refusal(
                        Reason.UNFINISHED,
                        "The " + f.label()
                                + (f.groupSize() > f.replicas()
                                        ? " is being moved to other servers."
                                        : " has " + f.holders().size() + " of " + f.replicas() + " replicas."),
                        "Plan again when it is whole: `stretchc status --watch` shows it, and what is wrong."));
    }
}
