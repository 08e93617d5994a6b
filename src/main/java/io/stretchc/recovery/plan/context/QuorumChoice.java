package io.stretchc.recovery.plan.context;

import com.google.errorprone.annotations.FormatMethod;
import com.google.errorprone.annotations.FormatString;
import io.stretchc.compiler.resolve.Role;
import io.stretchc.compiler.resolve.ServerModel;
import io.stretchc.language.diag.Messages;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.ServerVersion;
import io.stretchc.language.topology.SiteName;
import io.stretchc.recovery.plan.PlanningContext;
import io.stretchc.recovery.plan.Refusal;
import io.stretchc.recovery.plan.Refusal.Reason;
import io.stretchc.recovery.plan.Strategy;
import io.stretchc.recovery.steps.ShellWord;
import io.stretchc.release.Quorum;
import io.stretchc.release.ServerFact;
import io.stretchc.release.Technique;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The choice of the technique that restores the quorum of the meta group.
 *
 * @param starts the servers to start for it
 * @param refusal the reason why no technique works; then the other components have no meaning
 */
public record QuorumChoice(
        Strategy strategy,
        List<ServerModel> starts,
        @Nullable Refusal refusal) {
    public static QuorumChoice of(PlanningContext facts) {
        int alive = facts.countVotes(facts.reachableMembers());
        int size = facts.snapshot.meta().size();
        if (facts.leader() != null) {
            return chosen(
                    null,
                    List.of(),
                    "The meta group has a leader, `%s`: no quorum needs to be forced.",
                    facts.leader());
        }
        if (facts.quorate()) {
            return chosen(null, List.of(), """
                    %s of %s members answer, which is a majority: they elect a leader by themselves.""", alive, size);
        }
        List<ServerName> others = facts.silentMembers();
        if (others.size() >= Quorum.of(size)) {
            return refused(Reason.SURVIVORS_MISSING, """
                    %s outside the site `%s` do not answer, and they are a majority. If they are only cut off, they go on
                    without the servers that answer, and both sides would acknowledge messages.

                    Start them, or run `stretchc status` where they are.""", others, facts.site());
        }
        return new Chooser(facts, facts.version, size, alive).choose();
    }

    @FormatMethod
    private static QuorumChoice chosen(
            @Nullable Technique technique,
            List<ServerModel> starts,
            @FormatString String reason,
            @Nullable Object... values) {
        return new QuorumChoice(new Strategy(technique, Messages.text(reason, values)), starts, null);
    }

    @FormatMethod
    private static QuorumChoice refused(Reason reason, @FormatString String text, @Nullable Object... values) {
        return new QuorumChoice(new Strategy(null, ""), List.of(), Refusal.of(reason, text, values));
    }

    /** The line by which a topology declares the stand-in of a server. */
    public static String declared(ServerName server) {
        return "`- { for: " + Messages.plain(server.text()) + ", ports: { client: PORT, cluster: PORT } }`";
    }

    public boolean uses(Technique technique) {
        return strategy.technique() == technique;
    }

    private record Chooser(PlanningContext facts, ServerVersion version, int size, int alive) {
        QuorumChoice choose() {
            Technique asked = facts.input.technique();
            String best = Technique.bestOn(version).title();
            if (asked != null && !worksEverywhere(asked)) {
                return refused(Reason.TECHNIQUE, """
                        The technique `%s` does not work on nats-server %s.

                        Leave `--technique` out, or give `%s`.""", asked.title(), version, best);
            }
            if (asked != null) {
                return with(asked);
            }
            Technique declared = Technique.of(facts.topology.cluster().recovery());
            Technique wanted = declared != null && worksEverywhere(declared) ? declared : Technique.bestOn(version);
            QuorumChoice choice = with(wanted);
            if (wanted == Technique.NEW_SERVERS && choice.refusal() != null) {
                QuorumChoice other = with(Technique.STAND_INS);
                return other.refusal() == null ? other : choice;
            }
            return choice;
        }

        private boolean worksEverywhere(Technique technique) {
            return facts.census.versions().stream().allMatch(technique::worksOn);
        }

        private QuorumChoice with(Technique technique) {
            return switch (technique) {
                case ARBITER, NEW_SERVERS -> newNames(technique);
                case STAND_INS -> standIns();
                case RESCUE -> rescue();
            };
        }

        private QuorumChoice newNames(Technique technique) {
            int needed = technique.serversNeeded(version, size, alive);
            List<ServerModel> ready = facts.cluster().reserves(Role.ARBITER).stream()
                    .filter(r -> !facts.isSite(r.site()))
                    .filter(r -> !facts.reachableMembers().contains(r.name()))
                    .sorted(Comparator.comparing(r -> !answers(r.site())))
                    .limit(needed)
                    .toList();
            int found = ready.size();
            int more = needed - found;
            String site = surviving();
            if (found < needed) {
                return refused(Reason.RESERVES_MISSING, """
                        nats-server %s needs %s empty [server with a new name|servers with new names] for a quorum of %s of %s
                        members; outside the lost site the topology declares %s [arbiter|arbiters].

                        Declare %s more under `arbiters` of a surviving site; `stretchc arbiter TOPOLOGY --site %s --count %s`
                        shows their configurations.""", version, needed, alive, size, found, more, site, needed);
            }
            List<ServerName> names = ServerModel.names(ready);
            if (technique == Technique.ARBITER) {
                return chosen(technique, ready, """
                        Up to nats-server 2.11 the vote of an empty server with a new name counts like any other: with %s, %s of
                        %s members vote.""", names, alive + needed, size + needed);
            }
            return chosen(technique, ready, """
                    From nats-server 2.12.0 on, votes of empty servers count only if as many servers vote as the group has
                    members: %s survivors and %s make up for all %s members. All of them must run at the same
                    time.""", alive, names, size);
        }

        /** Returns whether a server of a site answers. A person can also name all servers of a site as lost. */
        private boolean answers(@Nullable SiteName site) {
            return facts.survivors.stream().anyMatch(s -> facts.siteOf(s).equals(String.valueOf(site)));
        }

        private QuorumChoice standIns() {
            List<ServerName> lost = facts.metaMembersInSite();
            List<ServerModel> reserves = facts.cluster().reserves(Role.STAND_IN).stream()
                    .filter(r -> !facts.isSite(r.site()))
                    .toList();
            List<ServerModel> ready = lost.stream()
                    .flatMap(n ->
                            reserves.stream().filter(r -> r.name().equals(n)).limit(1))
                    .toList();
            List<ServerName> missing = Lists.without(lost, ServerModel.names(ready));
            List<ServerName> silent = facts.silentMembers();
            if (!silent.isEmpty()) {
                return refused(Reason.SURVIVORS_MISSING, """
                        Stand-ins are empty servers with the names of lost ones, and %s [does|do] not answer: two stand-ins can elect
                        an empty leader while the only holder of a stream's data is down, and the data is then discarded.

                        Start [it|them] first.""", silent);
            }
            if (!missing.isEmpty()) {
                boolean former = missing.stream()
                        .anyMatch(n -> facts.model(n).filter(m -> !m.declared()).isPresent());
                String next = former
                        ? "Plan with the topology from before, which has these servers and their stand-ins."
                        : "If the lost servers can start, start them: then there is a quorum again. Otherwise, declare the"
                                + " stand-ins under `stand_ins` of a surviving site, each with free ports: "
                                + declared(missing.get(0))
                                + ". For servers, `stretchc"
                                + " arbiter TOPOLOGY --site " + surviving() + "` shows their configurations.";
                Refusal refusal = Refusal.of(Reason.RESERVES_MISSING, """
                        nats-server %s counts the vote of an empty server only if every member votes, so each of the %s lost members
                        needs a stand-in; outside the lost site, the topology declares none for %s.

                        %s""", version, lost.size(), missing, next);
                return new QuorumChoice(
                        new Strategy(null, ""),
                        List.of(),
                        refusal.withServersWithoutStandIn(former ? List.of() : missing));
            }
            String ignored =
                    ServerFact.UNKNOWN_VOTES_IGNORED.isTrueFor(version) ? ", and ignores servers with new names" : "";
            return chosen(Technique.STAND_INS, ready, """
                    nats-server %s counts the vote of an empty server only if every member votes%s, so each of the %s lost members
                    needs a stand-in.""", version, ignored, lost.size());
        }

        private QuorumChoice rescue() {
            int voters = facts.countVotes(facts.votingMembers());
            if (voters < 2) {
                return refused(Reason.SURVIVORS_MISSING, """
                        Only one member answers, and a rescue with a quorum of 1 was never tested.

                        Start another surviving member first.""");
            }
            return chosen(Technique.RESCUE, List.of(), """
                    nats-server 2.15 and later can lower the quorum for five minutes, here to %s of %s members. No further server is
                    needed.""", voters, size);
        }

        private String surviving() {
            return facts.survivors.stream()
                    .flatMap(n -> facts.model(n).stream())
                    .findFirst()
                    .map(m -> ShellWord.of(String.valueOf(m.site())))
                    .orElse("SITE");
        }
    }
}
