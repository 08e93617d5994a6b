package io.stretchc.recovery.plan.builder;

import com.google.errorprone.annotations.CheckReturnValue;
import io.stretchc.cluster.snapshot.StreamConfig;
import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.cluster.snapshot.StreamState.Copy;
import io.stretchc.compiler.compile.SettingChange;
import io.stretchc.compiler.compile.StreamEdit;
import io.stretchc.compiler.compile.StreamEditOptions;
import io.stretchc.compiler.compile.StreamHome;
import io.stretchc.compiler.compile.StreamRequest;
import io.stretchc.compiler.compile.StreamSettingChange;
import io.stretchc.language.diag.Messages;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.StreamSpec;
import io.stretchc.recovery.plan.PlanningContext;
import io.stretchc.recovery.plan.StreamAssessment;
import io.stretchc.recovery.plan.context.Lists;
import io.stretchc.recovery.steps.Action;
import io.stretchc.recovery.steps.Backup;
import io.stretchc.recovery.steps.Condition;
import io.stretchc.recovery.steps.Listing;
import io.stretchc.recovery.steps.MetaCondition.KnownDead;
import io.stretchc.recovery.steps.MetaCondition.MetaLed;
import io.stretchc.recovery.steps.Peer;
import io.stretchc.recovery.steps.Risk;
import io.stretchc.recovery.steps.StreamAction;
import io.stretchc.recovery.steps.StreamAction.AwaitStream;
import io.stretchc.recovery.steps.StreamAction.CreateStream;
import io.stretchc.recovery.steps.StreamAction.EditStream;
import io.stretchc.recovery.steps.StreamAction.MoveStream;
import io.stretchc.recovery.steps.StreamAction.MoveStreamLeader;
import io.stretchc.recovery.steps.StreamAction.RecreateStream;
import io.stretchc.recovery.steps.StreamAction.RemoveStreamPeer;
import io.stretchc.recovery.steps.StreamAction.RestoreStream;
import io.stretchc.recovery.steps.StreamAction.ResumeCopying;
import io.stretchc.recovery.steps.StreamAction.ScaleStream;
import io.stretchc.recovery.steps.StreamCondition.CopyHeld;
import io.stretchc.recovery.steps.StreamCondition.NothingHeld;
import io.stretchc.recovery.steps.StreamCondition.StreamCurrent;
import io.stretchc.recovery.steps.StreamCondition.StreamLed;
import io.stretchc.recovery.steps.StreamCondition.StreamOff;
import io.stretchc.recovery.steps.StreamCondition.StreamOffPeer;
import io.stretchc.recovery.steps.StreamCondition.StreamScaled;
import io.stretchc.recovery.steps.StreamCondition.StreamTagged;
import io.stretchc.recovery.steps.StreamCondition.StreamWhole;
import io.stretchc.recovery.steps.StreamId;
import io.stretchc.release.ServerFact;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Creates the steps of a plan, and knows what they do to streams. */
@CheckReturnValue
public final class PlanBuilder extends ServerSteps {
    private static final Duration KNOWN_DEAD = Duration.ofMinutes(6);
    private static final Duration RESTORE = Duration.ofMinutes(3);
    private static final String STEP_DOWN = "cluster step-down -f";
    private static final String ANSWER = "an answer without \"error\"";
    private static final String REPEAT = "an answer that does not come in time is no failure: repeat the command";

    private static final Past NOTHING = new Past();

    private final Map<StreamId, Past> past = new HashMap<>();
    private final Map<List<Object>, ManualUpdate> manualUpdates = new HashMap<>();
    private final Map<StreamId, String> editedConfigs = new HashMap<>();
    private boolean requiresOldValues;
    /** The streams that get another placement, with their new tags. */
    final List<Move> moves = new ArrayList<>();

    /** A stream gets another placement. */
    record Move(StreamAssessment stream, List<String> tags) {}

    /** What the steps so far do to a stream. */
    private static final class Past {
        private boolean moved;
        private boolean moving;
        private int replicas;
        private boolean shrinks;
        private @Nullable List<String> tags;
        private @Nullable List<String> configuredTags;
        private final List<ServerName> left = new ArrayList<>(0);
    }

    PlanBuilder(PlanningContext facts) {
        super(facts);
    }

    private Past past(StreamAssessment fate) {
        return past.computeIfAbsent(fate.id(), k -> new Past());
    }

    private Past of(StreamId stream) {
        return past.getOrDefault(stream, NOTHING);
    }

    /** Returns whether a stream gets other members or another number of them. */
    public boolean changes(StreamAssessment fate) {
        return moved(fate.id()) || !of(fate.id()).left.isEmpty();
    }

    /** Returns whether a stream gets another placement or number of replicas. */
    boolean moved(StreamId stream) {
        return of(stream).moved;
    }

    public boolean scaled(StreamAssessment fate) {
        return of(fate.id()).replicas > 0;
    }

    /** Returns whether a stream changes, or is waited for. */
    public boolean about(StreamAssessment fate) {
        return past.containsKey(fate.id());
    }

    /** Returns whether another member may lead a stream after the steps so far. */
    boolean disturbs(StreamAssessment fate) {
        return about(fate) || fate.holders().stream().anyMatch(restarted::contains);
    }

    /** Returns whether a stream has one replica at some time although it had more. */
    boolean shrinks(StreamAssessment fate) {
        return of(fate.id()).shrinks;
    }

    /** Returns whether a stream gets another placement. */
    boolean placed(StreamAssessment fate) {
        return of(fate.id()).tags != null;
    }

    /** The tags of the servers on which a stream is after the steps so far: when it loses its placement, it stays there. */
    public List<String> placement(StreamAssessment fate) {
        return Objects.requireNonNullElse(of(fate.id()).tags, fate.tags());
    }

    /** The number of replicas that a stream has after the steps so far. */
    public int replicas(StreamAssessment fate) {
        return scaled(fate) ? of(fate.id()).replicas : fate.replicas();
    }

    /** Gives streams that copy from this one, and have not heard of it, other leaders. */
    public void resumeCopying(StreamState origin, List<String> copies) {
        var id = StreamId.of(origin);
        resumeCopying(id, copies, List.of(new StreamCurrent(id, 1, 0)))
                .because("These streams copy from it. Their leaders have not heard of it, although it has a leader. New"
                        + " leaders ask it at once.");
    }

    Draft resumeCopying(StreamId stream, List<String> copies, List<Condition> after) {
        return step("resume", new ResumeCopying(stream, copies))
                .before(new MetaLed())
                .after(after)
                .risk(Risk.DISRUPTIVE, "nothing to undo")
                .by(
                        "each of these streams has a leader again",
                        copies.stream()
                                .map(c -> hand.of(new StreamId(stream.account(), c), STEP_DOWN))
                                .toArray(String[]::new));
    }

    /** Gives a stream that copies from others another leader, which asks them again. */
    public void copyAnew(StreamAssessment fate) {
        resumeCopying(fate.id(), List.of(fate.name()), List.of(whole(fate, 0)))
                .because(
                        "While messages arrive, it stops copying when it gets its second replica. Another leader copies again.");
    }

    private Draft step(String what, StreamAction action) {
        return step(
                what + "-" + action.stream().account() + "-" + action.stream().name(), (Action) action);
    }

    /** Moves a stream; by force if that gives up what only silent servers hold. */
    public Draft move(StreamAssessment fate, List<String> tags, boolean force) {
        List<Condition> held = held(fate, null);
        List<Condition> oldValue = oldValue(new StreamTagged(fate.id(), configuredTags(fate)));
        Past p = past(fate);
        p.moved = true;
        p.configuredTags = tags;
        p.tags = tags.isEmpty() ? p.tags : tags;
        moves.add(new Move(fate, tags));
        Draft step = step("move", new MoveStream(fate.id(), tags))
                .before(new MetaLed())
                .before(held)
                .before(oldValue)
                .after(new StreamTagged(fate.id(), tags))
                .risk(force ? Risk.IRREVERSIBLE : Risk.DISRUPTIVE, force ? null : "give it its old placement again");
        ManualUpdate manual = manualUpdate(fate);
        List<String> options = tags.isEmpty() ? List.of("--tag=") : CliCommands.tags(tags);
        String cancel = "$JS.API.ACCOUNT.STREAM.CANCEL_MOVE.";
        String expect = !fate.isMoving()
                ? REPEAT
                : REPEAT
                        + "; if the answer has the code 10124, an earlier move is not finished: cancel it with `"
                        + hand.system("request", cancel + fate.account() + "." + fate.name(), "")
                        + "`, and repeat the command";
        return step.by(expect + manual.remark(), hand.of(fate.id(), "edit -f", Lists.with(options, manual.options())));
    }

    /** From now on, each step that moves or scales a stream has the value that it replaces as a precondition. */
    public void requireOldValues() {
        requiresOldValues = true;
    }

    private List<Condition> oldValue(Condition condition) {
        return requiresOldValues ? List.of(condition) : List.of();
    }

    /** The sentence with the old and the new value, for the reason of a step that has the old one as a precondition. */
    String describeChange(String setting, String before, String after) {
        return requiresOldValues
                ? " " + SettingChange.changed(setting, before, after).told() + "."
                : "";
    }

    /** The tags in the configuration of a stream after the steps so far. */
    List<String> configuredTags(StreamAssessment fate) {
        return Objects.requireNonNullElse(of(fate.id()).configuredTags, fate.tags());
    }

    private boolean noted(StreamAssessment fate) {
        return StreamHome.noted(facts.hasDeclaredPlacement(fate), facts.version);
    }

    /** What {@code nats stream edit} needs to move or scale a stream. Streams without metadata that are alike share it. */
    private ManualUpdate manualUpdate(StreamAssessment fate) {
        StreamConfig has = fate.stream().config();
        String config = editedConfigs.getOrDefault(fate.id(), has.json());
        if (config.isEmpty() || !noted(fate)) {
            return ManualUpdate.keeping(config);
        }
        Object own = config.contains("\"metadata\"") ? fate.id() : has.placementTags();
        return manualUpdates.computeIfAbsent(
                List.of(
                        own,
                        has.limit(StreamRequest.REPLICAS),
                        ManualUpdate.keeping(config),
                        placement(fate),
                        replicas(fate)),
                k -> ManualUpdate.recordingHome(config, placement(fate), replicas(fate)));
    }

    /**
     * Changes the number of replicas.
     *
     * @param dead the members that do not answer: the meta leader keeps them instead of others as long as it takes them for alive
     */
    Draft scale(StreamAssessment fate, int replicas, List<ServerName> dead) {
        List<Condition> held = held(fate, null);
        boolean force = fate.minority() && !dead.isEmpty();
        String undo = "scale it to " + replicas(fate) + " again";
        List<Condition> oldValue = oldValue(new StreamScaled(fate.id(), replicas(fate)));
        past(fate).moved = true;
        past(fate).replicas = replicas;
        past(fate).shrinks |= replicas == 1;
        ManualUpdate manual = manualUpdate(fate);
        return step("scale", new ScaleStream(fate.id(), replicas))
                .before(new MetaLed())
                .before(new KnownDead(dead))
                .before(held)
                .before(oldValue)
                .after(new StreamScaled(fate.id(), replicas))
                .within(dead.isEmpty() ? UPDATE : KNOWN_DEAD)
                .risk(force ? Risk.IRREVERSIBLE : Risk.DISRUPTIVE, force ? null : undo)
                .by(
                        (dead.isEmpty()
                                        ? ""
                                        : "before the command, wait until `nats server report jetstream` shows "
                                                + Listing.all(dead) + " as offline; ")
                                + REPEAT
                                + manual.remark(),
                        hand.of(fate.id(), "edit -f --replicas=" + replicas, manual.options()));
    }

    /** Replaces one member of a stream and of its consumers by another server; the data of the others is not changed. */
    Draft remap(StreamAssessment fate, Peer member, List<Condition> more, String undo) {
        ServerName name = member.name();
        boolean runs = name != null && facts.isReachable(name);
        List<Condition> held = runs && !fate.isDegraded() ? List.of(whole(fate, 0)) : held(fate, name);
        if (name != null) {
            past(fate).left.add(name);
        }
        var action = new RemoveStreamPeer(fate.id(), member.id(), name);
        String who = name == null ? member.id() : name.text();
        String lead =
                runs ? "if " + who + " leads the stream, first use `" + hand.of(fate.id(), STEP_DOWN) + "`; " : "";
        String refused = ServerFact.FAILED_REMAP_CHANGES_NOTHING.isTrueFor(facts.version)
                ? "is known yet: repeat the command"
                : "was known, but this release removes the replica all the same: before the command, wait until all servers"
                        + " know the tags";
        return step("remap", action)
                .before(new MetaLed())
                .before(more)
                .before(held)
                .after(
                        name != null && fate.peers().contains(name)
                                ? new StreamOff(fate.id(), List.of(name))
                                : new StreamOffPeer(fate.id(), member.id()))
                .risk(Risk.DISRUPTIVE, undo)
                .by(Messages.text("""
                        %sthe stream and its consumers have no replica on %s any more; peer remap failed (10075) means that no server
                        with its tags %s""", lead, who, refused), hand.remap(fate.id(), who), hand.of(fate.id(), "info"));
    }

    /**
     * The stream is held by a server that stays; earlier steps may have taken its copy from those that held it at first.
     *
     * @param leaves the server that leaves the stream with this step
     */
    private List<Condition> held(StreamAssessment fate, @Nullable ServerName leaves) {
        Past p = past(fate);
        if (p.moved || p.moving) {
            return List.of(whole(fate, p.moved ? 0 : 1));
        }
        for (ServerName holder : fate.holders()) {
            if (!holder.equals(leaves) && !p.left.contains(holder)) {
                return List.of(new CopyHeld(fate.id(), holder, fate.lastSequence()));
            }
        }
        return List.of();
    }

    /**
     * Waits until a stream that was being moved before the loss has a leader and messages on all members that answer. The
     * earlier move may end meanwhile, and take the stream from the servers that hold it now.
     */
    public Draft awaitMoving(StreamAssessment fate) {
        past(fate).moving = true;
        return await(fate, 0, current(fate, 1));
    }

    /** Waits until the stream is whole. */
    public Draft awaitStream(StreamAssessment fate) {
        return awaitStream(fate, List.of(), 0);
    }

    /**
     * Waits until the stream is whole, except for members that do not answer and are replaced next.
     *
     * @param off the servers that must have left it
     * @param away the number of those members
     */
    public Draft awaitStream(StreamAssessment fate, List<ServerName> off, int away) {
        return await(fate, away, whole(fate, away), new StreamOff(fate.id(), off));
    }

    /** The same when a peer must have left the stream and its consumers. */
    public Draft awaitStream(StreamAssessment fate, Peer off, int away) {
        return await(fate, away, whole(fate, away), new StreamOffPeer(fate.id(), off.id()));
    }

    private Condition whole(StreamAssessment fate, int away) {
        long last = fate.orphanedReplica().map(Copy::lastSequence).orElse(fate.lastSequence());
        return away > 0 ? current(fate, away) : new StreamWhole(fate.id(), replicas(fate), last);
    }

    /** The state that the stream must reach before the next member that does not answer is replaced. */
    static Condition current(StreamAssessment fate, int away) {
        return new StreamCurrent(fate.id(), Math.max(1, fate.replicas() - away), fate.lastSequence());
    }

    private Draft await(StreamAssessment fate, int away, Condition... after) {
        int replicas = replicas(fate);
        past.computeIfAbsent(fate.id(), k -> new Past());
        String whole = away > 0
                ? (replicas - away) + " of " + replicas + " replicas current, the others on servers that do not answer"
                : replicas + (replicas == 1 ? " replica" : " replicas, all current");
        return step("await", new AwaitStream(fate.id(), replicas, away))
                .after(after)
                .within(AwaitStream.limit(fate.bytes()))
                .by(whole + ", last sequence " + fate.lastSequence() + " or later", hand.of(fate.id(), "info"));
    }

    public Draft recreate(StreamId stream, int replicas, List<String> tags) {
        return step("recreate", new RecreateStream(stream, tags))
                .before(new MetaLed(), new NothingHeld(stream))
                .after(new StreamTagged(stream, tags), new StreamWhole(stream, replicas, 0))
                .risk(Risk.IRREVERSIBLE, null)
                .by(
                        "if the stream has no message, create it with its configuration in the topology, and these tags",
                        hand.of(stream, "info"),
                        hand.of(stream, "rm -f"));
    }

    public Draft create(StreamSpec spec, List<String> tags) {
        var stream = StreamId.of(spec);
        return step("create", new CreateStream(stream, spec.replicas(), tags))
                .before(new MetaLed())
                .after(new StreamWhole(stream, spec.replicas(), 0))
                .risk(Risk.SAFE, "delete it, if nothing was written to it yet")
                .by(ANSWER, hand.create(stream, StreamRequest.of(spec, tags)));
    }

    /**
     * Changes settings that are neither the placement nor the number of replicas.
     *
     * @param undo how to undo it; null if that is not possible
     */
    public Draft edit(StreamAssessment fate, List<StreamSettingChange> changes, Risk risk, @Nullable String undo) {
        String edited = StreamEdit.apply(fate.stream().config().json(), changes);
        editedConfigs.put(fate.id(), edited);
        // a stream that is scaled next may have its new number of replicas already
        int finalReplicas = facts.declaredStreams
                .of(fate.stream())
                .map(StreamSpec::replicas)
                .orElse(fate.replicas());
        Condition healthy = finalReplicas == fate.replicas()
                ? whole(fate, 0)
                : new StreamCurrent(fate.id(), Math.min(finalReplicas, fate.replicas()), fate.lastSequence());
        Draft step = step("edit", EditStream.of(fate.id(), changes))
                .before(new MetaLed())
                .after(healthy)
                .risk(risk, undo);
        Optional<List<String>> options = StreamEditOptions.of(changes);
        if (options.isEmpty()) {
            return step.by(ManualUpdate.inEditor(hand.of(fate.id(), "edit --interactive"), changes));
        }
        List<String> all =
                Lists.with(options.get(), ManualUpdate.keeping(edited).options());
        return step.by(
                "the command lists these changes and no others",
                hand.of(fate.id(), "edit -f", all.stream().distinct().toList()));
    }

    public Draft restore(RestoreStream action) {
        StreamId stream = action.stream();
        Backup backup = action.backup();
        return step("restore", action)
                .before(new MetaLed(), new NothingHeld(stream))
                .after(
                        new StreamTagged(stream, action.tags()),
                        new StreamWhole(stream, action.replicas(), backup.lastSequence()))
                .within(RESTORE.plusSeconds(Math.max(0, backup.bytes()) / AwaitStream.SLOWEST_BYTES_PER_SECOND))
                .risk(Risk.IRREVERSIBLE, null)
                .by(
                        "only if the stream has no message before; afterwards it has "
                                + Messages.count(backup.messages(), "message") + ", last sequence "
                                + backup.lastSequence()
                                + "; the path is relative to the directory of the backups",
                        hand.of(stream, "info"),
                        hand.of(stream, "rm -f"),
                        hand.of(
                                new StreamId(stream.account(), backup.path()),
                                "restore --replicas=" + action.replicas(),
                                CliCommands.tags(action.tags())));
    }

    public Draft moveStreamLeader(StreamId stream, List<ServerName> preferred) {
        boolean named = ServerFact.STEP_DOWN_NAMES_SUCCESSOR.isTrueFor(facts.version) && preferred.size() == 1;
        return step("lead", new MoveStreamLeader(stream, preferred))
                .after(new StreamLed(stream, preferred))
                .risk(Risk.DISRUPTIVE, "step down again")
                .by(
                        (named ? "" : "repeat it until ") + "the leader is " + Listing.any(preferred),
                        hand.of(stream, STEP_DOWN, named ? List.of("--preferred=" + preferred.get(0)) : List.of()));
    }
}
