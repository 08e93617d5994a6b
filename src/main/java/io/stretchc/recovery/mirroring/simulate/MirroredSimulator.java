package io.stretchc.recovery.mirroring.simulate;

import io.stretchc.compiler.mirroring.MirroredTopology;
import io.stretchc.compiler.mirroring.SiteView;
import io.stretchc.language.topology.SiteName;
import io.stretchc.language.topology.StreamSpec;
import io.stretchc.recovery.journal.Progress;
import io.stretchc.recovery.mirroring.ApplicationStreams;
import io.stretchc.recovery.mirroring.stages.Coordinator;
import io.stretchc.recovery.mirroring.state.MirroredState;
import io.stretchc.recovery.mirroring.state.SiteStream;
import io.stretchc.recovery.plan.Refusal;
import io.stretchc.recovery.run.ApplyFailure;
import io.stretchc.recovery.run.Recorder.RecorderFault;
import io.stretchc.recovery.stages.StagedPlan;
import io.stretchc.recovery.steps.ConsumerAction;
import io.stretchc.recovery.steps.StreamAction;
import io.stretchc.recovery.steps.StreamId;
import java.util.HashSet;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Runs a plan with the real {@link Coordinator} on a model of the observed sites, and checks these rules after every step:
 *
 * <ol>
 *   <li>No stream accepts writes in both sites. One that did before the plan may do so until it is parked.
 *   <li>No consumer is moved beyond the end of its stream.
 * </ol>
 *
 * <p>The plans of single clusters have passed the {@code Simulator} before. Here, only their steps on streams count.
 */
public final class MirroredSimulator extends SimulatedSites {

    /** The streams that accepted writes in both sites before the plan, and have done so ever since. */
    private final Set<StreamId> splitFromStart = new HashSet<>();

    private MirroredSimulator(MirroredTopology topology, MirroredState state) {
        super(topology, state.time());
        state.sites().forEach((site, observed) -> {
            var streams = new TreeMap<StreamId, SimulatedStream>();
            observed.streams().forEach((id, stream) -> streams.put(id, model(site, stream, state)));
            running().put(site, streams);
        });
        declaredStreams().filter(this::acceptsWritesInBoth).forEach(splitFromStart::add);
    }

    /** A mirror starts empty if its origin is there to copy, since the two were not observed at the same moment. */
    private SimulatedStream model(SiteName site, SiteStream observed, MirroredState state) {
        SimulatedStream stream = SimulatedStream.of(observed);
        if (observed.isMirror()
                && state.find(topology().otherSite(site), observed.id()).isPresent()) {
            stream.messages.clear();
            stream.lastSequence = 0;
        }
        return stream;
    }

    /**
     * Returns why the plan would stop in this state; empty if it reaches its end.
     *
     * @throws IllegalStateException if a step violates a rule, which is a bug of the planner
     */
    public static Optional<Refusal> findObstacle(StagedPlan plan, MirroredTopology topology, MirroredState state) {
        // The streams of applications come and go, and no plan lists them.
        Set<StreamId> ofApplications = new ApplicationStreams(topology, state).findIds();
        var sites = new TreeMap<>(state.sites());
        sites.replaceAll((name, site) -> site.without(ofApplications));
        var simulator = new MirroredSimulator(topology, new MirroredState(state.time(), sites, state.unreachable()));

        if (plan.lostSite() != null) {
            simulator.running().remove(plan.lostSite());
        }
        try {
            new Coordinator(
                            new Coordinator.Setup(plan, topology, simulator, entry -> {}, simulator, line -> {}),
                            new Progress())
                    .run(null);
        } catch (ApplyFailure | RecorderFault e) {
            return Optional.of(Refusal.ofLiteral(
                    Refusal.Reason.PRECONDITION_UNMET,
                    """
                    The plan would not finish. In the simulation, %s

                    Check the sites with `stretchc status`.""",
                    e.getMessage().lines().findFirst().orElse("") + "."));
        }
        simulator.splitFromStart.clear();
        simulator.declaredStreams().forEach(stream -> simulator.checkSingleWriter(stream, () -> "the last stage"));
        return Optional.empty();
    }

    private Stream<StreamId> declaredStreams() {
        return topology().source().streams().stream().map(StreamId::of);
    }

    /** If the writes of a site are denied, the worst case is that it was the primary, and has all that the other one has. */
    @Override
    SortedMap<StreamId, SimulatedStream> start(SiteView view) {
        var streams = new TreeMap<StreamId, SimulatedStream>();
        if (view.deniesWrites()) {
            for (StreamSpec declared : topology().source().streams()) {
                var id = StreamId.of(declared);
                if (find(topology().otherSite(view.site()), id).isPresent()) {
                    streams.put(id, SimulatedStream.of(declared));
                }
            }
        }
        return streams;
    }

    /** The model has too few messages to compare. A run does that itself, before it deletes anything. */
    @Override
    public OptionalLong countIfSaved(SiteName site, StreamId stream, long firstSequence, StreamId tail) {
        return OptionalLong.of(get(site, tail).messages.size());
    }

    @Override
    public void afterStep(SiteName site, StreamAction action) {
        checkSingleWriter(action.stream(), action::describe);
        OptionalLong ackFloor =
                action.consumerAction().map(ConsumerAction::newAckFloor).orElse(OptionalLong.empty());
        if (ackFloor.isPresent() && ackFloor.getAsLong() > readLastSequence(site, action.stream())) {
            throw new IllegalStateException(action.describe() + " would make the consumer skip messages");
        }
    }

    private void checkSingleWriter(StreamId stream, Supplier<String> step) {
        if (!acceptsWritesInBoth(stream)) {
            splitFromStart.remove(stream);
        } else if (!splitFromStart.contains(stream)) {
            throw new IllegalStateException(
                    "after " + step.get() + ", stream " + stream + " would accept writes in both sites");
        }
    }

    private boolean acceptsWritesInBoth(StreamId stream) {
        return topology().sites().stream().allMatch(site -> acceptsWrites(site, stream));
    }
}
