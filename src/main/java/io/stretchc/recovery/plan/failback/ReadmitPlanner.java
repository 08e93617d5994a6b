package io.stretchc.recovery.plan.failback;

import io.stretchc.compiler.resolve.Role;
import io.stretchc.compiler.resolve.ServerModel;
import io.stretchc.language.diag.Messages;
import io.stretchc.language.topology.ServerName;
import io.stretchc.recovery.plan.PlanResult;
import io.stretchc.recovery.plan.PlanningContext;
import io.stretchc.recovery.plan.Scenario;
import io.stretchc.recovery.plan.context.Lists;
import io.stretchc.recovery.plan.context.Readmission;
import io.stretchc.recovery.steps.Condition;
import io.stretchc.recovery.steps.MetaCondition.MajorityWithout;
import io.stretchc.recovery.steps.MetaCondition.MetaCurrent;
import io.stretchc.recovery.steps.MetaCondition.MetaLeaderAmong;
import io.stretchc.recovery.steps.MetaCondition.MetaLed;
import io.stretchc.recovery.steps.MetaCondition.MetaSaved;
import io.stretchc.recovery.steps.MetaCondition.NotMetaMember;
import io.stretchc.recovery.steps.Risk;
import io.stretchc.recovery.steps.ServerCondition.Answering;
import io.stretchc.recovery.steps.ServerCondition.Silent;
import io.stretchc.recovery.steps.ServerCondition.SwitchedOff;
import io.stretchc.release.ServerFact;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;

/**
 * Plans how removed members become members again, under their own names. Every member remembers removed names in its memory, up to 2.10.27 and 2.11.1 for good, later for five minutes, but only the leader's memory counts. So a follower is restarted and made leader, and the names are admitted at once (2.10.27, 2.11.17, 2.12.15, 2.15.1). Proof is that the leader lists them: a server that is refused still runs and shows the leader, but counts for nothing.
 */
public final class ReadmitPlanner extends StreamFailbackPlanner {
    private final Readmission back;

    public ReadmitPlanner(PlanningContext facts, Scenario scenario, Readmission back) {
        super(facts, scenario, back.coming, true);
        this.back = back;
    }

    @Override
    public PlanResult way() {
        List<ServerName> counted = natives.keySet().stream()
                .filter(n -> facts.isReachable(n) && !back.out.contains(n))
                .toList();
        steps.census(List.of(), back.silent(), counted);
        shelter();
        swaps();
        if (!back.out.isEmpty()) {
            admission(counted);
        }
        return comeHome(
                "Only the leader's own list proves the admission. No stream moves before all servers that can hold one are"
                        + " current members.",
                strategy(),
                Messages.all(back.servers, " is a current member", " are current members")
                        + " of the meta group, and streams and leaders are at home.");
    }

    /** Starts members that are away, then replaces stand-ins by their originals, one after another: both are the same member. */
    private void swaps() {
        for (ServerModel model : back.vacant()) {
            takesPlace(model);
        }
        for (ServerModel model : back.swapped()) {
            ServerName name = model.name();
            List<ServerName> others = Lists.without(natives.keySet(), List.of(name));
            steps.moveMetaLeader(facts.preferredLeaders(others), "lead-meta-off-" + name)
                    .because("A server that is stopped must not lead.");
            var before = new ArrayList<Condition>(
                    List.of(new MetaLed(), new Answering(others), new MetaCurrent(others), new MajorityWithout(name)));
            before.addAll(saved(others));
            steps.stopForNow(name, Role.STAND_IN, before)
                    .because(
                            "It stands in for a server of the same name, and two processes of one name must not run at the same time. The member stays.");
            takesPlace(model);
        }
    }

    private void takesPlace(ServerModel model) {
        boolean blank = back.vacantComeEmpty();
        steps.start(
                        model,
                        blank,
                        List.of(new MetaLed(), new Silent(List.of(model.name()))),
                        true,
                        blank ? Risk.IRREVERSIBLE : Risk.SAFE)
                .because(
                        blank
                                ? "Its name was never removed, so it is admitted at once. It comes empty, since the others went on"
                                        + " without it, and gets its data from them."
                                : "It is still a member, so it starts with its store, and gets from the others what it missed.");
        swapped(model.name());
    }

    private void admission(List<ServerName> counted) {
        List<ServerName> running = back.out.stream().filter(back::stopped).toList();
        for (ServerName name : running) {
            steps.stopForNow(
                            name,
                            Role.SERVER,
                            List.of(facts.isMetaMember(name) ? new SwitchedOff(name) : new NotMetaMember(name)))
                    .because("It was refused, or removed while it ran. It must start again, with the right store.");
        }
        ServerName follower = back.follower;
        List<Condition> before = new ArrayList<>();
        before.add(new MetaLed());
        if (follower != null) {
            steps.restart(
                            follower,
                            facts.snapshot.server(follower).orElseThrow().now().id(),
                            facts.roleOf(follower),
                            Lists.without(counted, List.of(follower)))
                    .because("Every member remembers removed names in its memory"
                            + (back.expires() ? ", for five minutes" : ", until it is restarted")
                            + ", and a leader that remembers a name refuses it. Of the followers, this one has the fewest"
                            + " streams; those of three replicas or more keep their majority meanwhile.");
            steps.moveMetaLeader(List.of(follower), "lead-meta-" + follower)
                    .because("Only the leader's memory counts, and this server has forgotten the removal.");
            before.add(new MetaLeaderAmong(List.of(follower)));
        }
        if (!back.keepStores) {
            before.addAll(saved(counted));
        }
        for (ServerModel model : back.coming.starts()) {
            if (back.out.contains(model.name()) && !back.stays(model.name())) {
                admit(model, before);
                before.removeAll(saved(counted)); // what follows are admissions, which no stream depends on
            }
        }
    }

    /**
     * What must hold before a member comes empty: a decision that it gets from the log is new to it, and it would elect the
     * leader of a stream with other empty members (2.12.15). Up to 2.11 empty members always do.
     */
    private List<Condition> saved(List<ServerName> members) {
        return ServerFact.EMPTY_VOTES_NEED_ALL_MEMBERS.isTrueFor(facts.version)
                ? List.of(new MetaSaved(members))
                : List.of();
    }

    private void admit(ServerModel model, List<Condition> before) {
        boolean blank = !back.keepStores;
        steps.start(model, blank, before, true, blank ? Risk.IRREVERSIBLE : Risk.SAFE)
                .because((blank
                                ? "Its store is emptied: the others went on without it, so its data would be reset anyway,"
                                        + " and with an old store it would vote for a state that is long gone."
                                : "It keeps its store, as requested; what the others decided meanwhile replaces its data.")
                        + (back.follower == null
                                ? " It is admitted five minutes after its removal at the latest."
                                : ""));
    }

    private String strategy() {
        if (back.out.isEmpty() && back.swapped().isEmpty()) {
            return "All of these servers are current members already, so none is stopped or emptied; it only remains that"
                    + " streams and leaders come home.";
        }
        if (back.out.isEmpty()) {
            return "Stand-ins are members under the names of the servers that come back. The servers replace them one at a time,"
                    + " and no name needs to be admitted.";
        }
        if (back.follower == null) {
            return "nats-server " + facts.version
                    + " admits a removed name five minutes after its removal. A follower"
                    + " that is restarted and leads would admit it at once, but none can be restarted without costing the"
                    + " meta group or a stream its majority.";
        }
        return Messages.text("""
                nats-server %s remembers removed names %s, in the memory of each member. One follower, `%s`, is restarted, becomes
                leader, and admits them at once.""", facts.version, back.expires() ? "for five minutes" : "for good", back.follower);
    }

    @Override
    public void warnings() {
        if (!back.out.isEmpty()) {
            warnOf("""
                    %s [is a member|are members] of the meta group, and [answers|answer]: nothing changes for
                    [it|them].""", back.well());
        }
        if (!back.keepStores) {
            var emptied = new TreeSet<>(back.out);
            emptied.addAll(back.coming.former());
            emptied.addAll(back.vacantComeEmpty() ? ServerModel.names(back.vacant()) : List.of());
            oldDisks(emptied);
            warnOf("""
                    No server that answers has a copy of %s: the stores that are emptied may hold the last copy, and a stream that
                    is still listed comes back EMPTY and accepts writes.""", gone);
        } else if (!back.out.isEmpty()) {
            warn("""
                    With their old stores, servers vote for what they knew before they were removed. If the others went on without
                    them, as after a recovery, empty stores are safer.""");
        }
        if (back.follower != null && !back.interrupted(back.follower).isEmpty()) {
            warn("""
                    While `%s` is restarted, %s [has|have] no majority elsewhere, and cannot be used for some
                    seconds.""", back.follower, back.interrupted(back.follower));
        }
        super.warnings();
    }
}
