package io.stretchc.recovery.mirroring.stages;

import static io.stretchc.recovery.mirroring.simulate.ModelSites.EAST;
import static io.stretchc.recovery.mirroring.simulate.ModelSites.ORDERS;
import static io.stretchc.recovery.mirroring.simulate.ModelSites.SETTINGS;
import static io.stretchc.recovery.mirroring.simulate.ModelSites.WEST;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.compiler.compile.StreamRequest;
import io.stretchc.compiler.mirroring.StreamForms;
import io.stretchc.language.diag.StretchcException;
import io.stretchc.language.topology.SiteName;
import io.stretchc.language.topology.StreamSpec;
import io.stretchc.recovery.mirroring.KeptBackups;
import io.stretchc.recovery.mirroring.ModelOperator;
import io.stretchc.recovery.mirroring.Situation;
import io.stretchc.recovery.mirroring.simulate.ModelSites;
import io.stretchc.recovery.mirroring.simulate.SimulatedStream;
import io.stretchc.recovery.mirroring.state.MirroredState;
import io.stretchc.recovery.mirroring.state.SavedTail;
import io.stretchc.recovery.mirroring.state.SiteStream;
import io.stretchc.recovery.plan.context.Lists;
import io.stretchc.recovery.run.ApplyFailure;
import io.stretchc.recovery.stages.Stage;
import io.stretchc.recovery.stages.StreamOutlook;
import io.stretchc.recovery.steps.Backup;
import io.stretchc.recovery.steps.StreamAction;
import io.stretchc.recovery.steps.StreamId;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class DemotionTest {
    private static final StreamId ORDERS_TAIL = SavedTail.idOf(ORDERS, 1);

    @Test
    void aSecondRejoinInOneEpochKeepsTheFirstTail() throws StretchcException {
        ModelOperator operator = Situation.FAILBACK.arrange();
        String origin = operator.sites.get(EAST, ORDERS).form().config();
        operator.settle();
        var first = new TreeMap<>(operator.sites.get(EAST, ORDERS_TAIL).messages);
        operator.sites.get(EAST, ORDERS).setConfig(origin);
        operator.sites.rules().noteSplitStreams();
        operator.sites.publish(EAST, ORDERS);
        Instant split = operator.sites.get(EAST, ORDERS).messages.lastEntry().getValue();

        assertThat(operator.plan().plan().outlooks())
                .extracting(StreamOutlook::savedIn)
                .containsExactly("ORDERS_TAIL_1_2");
        operator.settle();

        assertThat(operator.sites.get(EAST, ORDERS_TAIL).messages).isEqualTo(first);
        assertThat(operator.sites.get(EAST, SavedTail.idOf(ORDERS, 1, 2)).messages)
                .containsValue(split);
    }

    @Test
    void aDeclaredStreamWithTheNameOfATailIsNoTail() throws StretchcException {
        ModelOperator operator = Situation.FAILBACK.arrange();
        operator.entries = Lists.concat(ModelOperator.ENTRIES, List.of("{ name: ORDERS_TAIL_1, account: APP }"));

        operator.settle();

        assertThat(operator.sites.get(EAST, ORDERS_TAIL).describe().isMirror()).isTrue();
        assertThat(operator.sites.get(EAST, SavedTail.idOf(ORDERS, 1, 2)).messages)
                .hasSize(2);
    }

    @Test
    void aStreamWithoutALeaderHoldsUpNoOtherAndIsSavedWhenItHasOne() throws StretchcException {
        ModelOperator operator = Situation.FAILBACK.arrange();
        ModelOperator.Saved failback = operator.plan();
        operator.interrupt(failback, step -> step.contains("_TAIL_"));
        operator.sites.stored(EAST).remove(ORDERS_TAIL);
        operator.sites.leaderless.add(ORDERS);
        operator.sites.hook = step -> {
            if (operator.sites
                    .find(EAST, SETTINGS)
                    .filter(stream -> stream.describe().isMirror())
                    .isPresent()) {
                operator.sites.leaderless.clear();
            }
        };

        operator.apply(failback.without(Stage.Kind.PARK));

        assertThat(operator.sites.get(EAST, ORDERS_TAIL).messages).hasSize(2);
        operator.settleAndCheck();
    }

    @Test
    void aSmallStreamIsAMirrorBeforeALargeOneIsBackedUp() throws StretchcException {
        ModelOperator original = Situation.SWITCHOVER.arrange();
        var mirroredBefore = new ArrayList<Boolean>();
        ModelOperator operator = original.on(new SitesWithLargeOrders(original.sites) {
            @Override
            public Backup backUp(SiteName site, StreamId stream) {
                if (stream.equals(ORDERS)) {
                    mirroredBefore.add(get(EAST, SETTINGS).describe().isMirror());
                }
                return super.backUp(site, stream);
            }
        });

        operator.settleAndCheck();

        assertThat(mirroredBefore).containsExactly(true);
    }

    @Test
    void aSmallStreamIsAMirrorBeforeALargeTailIsSaved() throws StretchcException {
        ModelOperator original = Situation.FAILBACK.arrange();
        ModelOperator operator = original.on(new SitesWithLargeOrders(original.sites));
        var mirroredBefore = new HashSet<Boolean>();
        operator.sites.hook = step -> {
            if (step.contains(ORDERS_TAIL.name())) {
                mirroredBefore.add(operator.sites.get(EAST, SETTINGS).describe().isMirror());
            }
        };

        operator.settleAndCheck();

        assertThat(mirroredBefore).containsExactly(true);
        assertThat(operator.sites.get(EAST, ORDERS_TAIL).messages).hasSize(2);
    }

    @Test
    void aTailThatStallsHoldsUpNoOtherStream() throws StretchcException {
        ModelOperator original = Situation.FAILBACK.arrange();
        ModelOperator operator = original.on(new SitesWithLargeOrders(original.sites) {
            @Override
            public void follow(SimulatedStream mirror, SimulatedStream origin, long startSequence) {
                if (find(EAST, SavedTail.idOf(SETTINGS, 1))
                        .filter(mirror::equals)
                        .isEmpty()) {
                    super.follow(mirror, origin, startSequence);
                }
            }
        });
        ModelOperator.Saved failback = operator.plan();

        assertThatThrownBy(() -> operator.apply(failback)).hasMessageContaining("SETTINGS_TAIL_1` is at sequence");

        assertThat(operator.sites.get(EAST, ORDERS).describe().isMirror()).isTrue();
        assertThat(operator.sites.get(EAST, SETTINGS).describe().isMirror()).isFalse();
    }

    private static class SitesWithLargeOrders extends ModelSites {
        SitesWithLargeOrders(ModelSites original) {
            super(original);
        }

        @Override
        public MirroredState observe(List<SiteName> sites) throws QueryFault {
            MirroredState state = super.observe(sites);
            state.site(EAST)
                    .ifPresent(site -> site.streams().computeIfPresent(ORDERS, (id, stream) -> enlarge(stream)));
            return state;
        }
    }

    private static SiteStream enlarge(SiteStream stream) {
        SiteStream.Contents stored = stream.stored();
        return new SiteStream(
                stream.id(),
                stream.form(),
                new SiteStream.Contents(stored.firstSequence(), stored.lastSequence(), stored.messages(), 100 << 20),
                stream.hasOriginContact(),
                stream.consumers());
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void anInterruptedDemotionRestoresItsBackups(boolean isPlannedAgain) throws StretchcException {
        ModelOperator original = Situation.SWITCHOVER.arrange();
        var sites = new SitesWithBackups(original.sites);
        ModelOperator operator = original.on(sites);
        ModelOperator.Saved switchover = interruptAfterDeletions(operator);

        operator.apply(isPlannedAgain ? operator.plan() : switchover);

        assertThat(sites.restored).containsExactlyInAnyOrder(ORDERS, SETTINGS);
        assertThat(sites.kept).isEmpty();
        operator.settleAndCheck();
    }

    @Test
    void whatAnInterruptedRestoreHasLeftIsReplacedByTheBackup() throws StretchcException {
        ModelOperator original = Situation.SWITCHOVER.arrange();
        var sites = new SitesWithBackups(original.sites);
        ModelOperator operator = original.on(sites);
        ModelOperator.Saved switchover = interruptAfterDeletions(operator);
        StreamSpec declared = operator.topology().source().streams().get(0);
        sites.stored(EAST).put(ORDERS, SimulatedStream.of(declared));
        sites.get(EAST, ORDERS).setConfig(StreamRequest.of(StreamForms.mirror(declared, WEST), List.of()));
        sites.isStalled = true;

        operator.apply(switchover);

        assertThat(sites.restored).containsExactlyInAnyOrder(ORDERS, SETTINGS);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 20})
    void aBackupWithMessagesThatThePrimaryHasLostIsKeptButNotRestored(int published) throws StretchcException {
        ModelOperator original = Situation.SWITCHOVER.arrange();
        var sites = new SitesWithBackups(original.sites);
        ModelOperator operator = original.on(sites);
        ModelOperator.Saved switchover = interruptAfterDeletions(operator);
        sites.rollBack(WEST, SETTINGS, 2);
        sites.publish(WEST, SETTINGS, published);

        operator.apply(switchover);

        assertThat(sites.restored).containsExactly(ORDERS);
        assertThat(sites.setAside).containsExactly(SETTINGS);
        assertThat(sites.get(EAST, SETTINGS).messages).isEqualTo(sites.get(WEST, SETTINGS).messages);
    }

    private static ModelOperator.Saved interruptAfterDeletions(ModelOperator operator) throws StretchcException {
        ModelOperator.Saved switchover = operator.plan();
        assertThat(operator.interrupt(
                        switchover,
                        step -> operator.sites.find(EAST, ORDERS).isEmpty()
                                && operator.sites.find(EAST, SETTINGS).isEmpty()))
                .isTrue();
        return switchover;
    }

    /** Sites whose backups outlast a run. */
    private static final class SitesWithBackups extends ModelSites implements KeptBackups {
        final Map<StreamId, Backup> kept = new HashMap<>();
        final Map<StreamId, End> ends = new HashMap<>();
        final List<StreamId> restored = new ArrayList<>();
        final List<StreamId> setAside = new ArrayList<>();

        /** Whether the mirrors copy nothing until the next restore. */
        boolean isStalled;

        SitesWithBackups(ModelSites original) {
            super(original);
        }

        @Override
        public void follow(SimulatedStream mirror, SimulatedStream origin, long startSequence) {
            if (!isStalled) {
                super.follow(mirror, origin, startSequence);
            }
        }

        @Override
        public Backup backUp(SiteName site, StreamId stream) {
            Backup backup = super.backUp(site, stream);
            kept.put(stream, backup);
            ends.put(
                    stream,
                    new End(
                            backup.lastSequence(),
                            get(site, stream).messages.lastEntry().getValue()));
            return backup;
        }

        @Override
        public void afterStep(SiteName site, StreamAction action) throws ApplyFailure {
            if (action.backup() != null) {
                restored.add(action.stream());
                isStalled = false;
            }
            super.afterStep(site, action);
        }

        @Override
        public KeptBackups keptBackups() {
            return this;
        }

        @Override
        public void adopt(Owner owner) {}

        @Override
        public Optional<End> findEnd(StreamId stream) {
            return verify(stream).map(backup -> ends.get(stream));
        }

        @Override
        public Optional<Backup> verify(StreamId stream) {
            return Optional.ofNullable(kept.get(stream));
        }

        @Override
        public String setAside(StreamId stream) {
            setAside.add(stream);
            discard(stream);
            return "elsewhere";
        }

        @Override
        public void discard(StreamId stream) {
            kept.remove(stream);
        }

        @Override
        public void discardAll() {
            kept.clear();
        }
    }
}
