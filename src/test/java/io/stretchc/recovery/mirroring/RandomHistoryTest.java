package io.stretchc.recovery.mirroring;

import static io.stretchc.recovery.mirroring.simulate.ModelSites.EAST;
import static io.stretchc.recovery.mirroring.simulate.ModelSites.STREAMS;
import static io.stretchc.recovery.mirroring.simulate.ModelSites.WEST;
import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.language.diag.StretchcException;
import io.stretchc.language.topology.SiteName;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.mirroring.simulate.ModelSites;
import io.stretchc.recovery.mirroring.state.MirroredState;
import io.stretchc.recovery.mirroring.state.SiteState;
import io.stretchc.recovery.run.ApplyFailure;
import io.stretchc.recovery.steps.StreamId;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Mixes clients, faults, and plans that are new, old, interrupted or failing. Every history must end without a loss. */
@Tag("slow")
class RandomHistoryTest {
    private static final int EVENTS = 40;

    @Test
    void historiesKeepAllGuarantees() {
        List<History> histories = IntStream.range(0, 60)
                .mapToObj(seed -> new History(seed, Faults.ALL))
                .toList();

        histories.forEach(History::run);

        assertThat(histories)
                .as("histories with saved tails")
                .filteredOn(
                        history -> history.sites.rules().findTails().findAny().isPresent())
                .hasSizeGreaterThan(5);
    }

    @Test
    void switchoversLeaveEveryMessageInItsStream() {
        IntStream.range(0, 30).forEach(seed -> new History(seed, Faults.WITHOUT_FAILOVER).run());
    }

    @Test
    @Tag("exhaustive")
    void manyHistoriesKeepAllGuarantees() {
        IntStream.range(60, 1500)
                .forEach(seed -> new History(seed, seed % 4 == 0 ? Faults.WITHOUT_FAILOVER : Faults.ALL).run());
    }

    private enum Faults {
        ALL,
        WITHOUT_FAILOVER
    }

    private static final class History {
        private final int seed;
        private final Faults faults;
        private final Random random;
        private final ModelOperator operator = new ModelOperator();
        private final ModelSites sites = operator.sites;
        private final List<ModelOperator.Saved> plans = new ArrayList<>();
        private final List<String> log = new ArrayList<>();

        History(int seed, Faults faults) {
            this.seed = seed;
            this.faults = faults;
            this.random = new Random(seed * 7919L);
        }

        void run() {
            try {
                if (seed % 3 == 0) {
                    sites.managed.addAll(List.of(EAST, WEST));
                }
                operator.settle();
                for (int i = 0; i < EVENTS; i++) {
                    runEvent();
                }
                log.add("repair everything");
                sites.hook = log::add;
                sites.isLinkCut = false;
                sites.observationsToFail = 0;
                List.of(EAST, WEST).forEach(sites::bringBack);
                operator.settleAndCheck();
                if (faults == Faults.WITHOUT_FAILOVER) {
                    assertThat(sites.rules().findTails()).isEmpty();
                }
            } catch (AssertionError | StretchcException | RuntimeException e) {
                throw new AssertionError("seed " + seed + " fails after:\n" + String.join("\n", log), e);
            }
        }

        private void runEvent() throws StretchcException {
            SiteName site = random.nextBoolean() ? EAST : WEST;
            StreamId stream = STREAMS.get(random.nextInt(STREAMS.size()));
            sites.observationsToFail = 0;
            switch (random.nextInt(16)) {
                case 0, 1 -> sites.runClients();
                case 2 -> sites.isLinkCut = random.nextInt(3) == 0;
                case 3 -> sites.isLagging = random.nextBoolean();
                case 4 -> operator.changePrimary();
                case 5 -> {
                    log.add("lose " + site);
                    sites.lose(site);
                }
                case 6, 7 -> {
                    log.add("bring back " + site);
                    sites.bringBack(site);
                }
                case 8 -> damage(site, stream);
                case 9 -> saveCheckpoint();
                case 10 -> reapply();
                case 11, 12 -> failOver();
                default -> applyIfPlanned(operator.tryPlan());
            }
        }

        /** A mirror cannot notice that its origin reuses sequences once it has copied a later message. */
        private void damage(SiteName site, StreamId stream) {
            boolean isFollowed = Stream.of(EAST, WEST)
                    .flatMap(each -> sites.stored(each).values().stream())
                    .anyMatch(other -> other.id.name().startsWith(stream.name())
                            && other.form().mirror() != null);
            if (!sites.acceptsWrites(site, stream)) {
                return;
            }
            if (isFollowed || faults == Faults.WITHOUT_FAILOVER || random.nextBoolean()) {
                log.add("delete the last message of " + stream + " in " + site);
                sites.deleteLastMessage(site, stream);
            } else {
                log.add("roll back " + stream + " in " + site);
                sites.rollBack(site, stream, 1 + random.nextInt(3));
            }
        }

        private void saveCheckpoint() throws StretchcException {
            MirroredState state = sites.observe(List.of(EAST, WEST));
            if (state.unreachable().isEmpty()
                    && state.sites().values().stream()
                                    .map(SiteState::roles)
                                    .distinct()
                                    .count()
                            == 1) {
                log.add("checkpoint");
                sites.hook = step -> {};
                operator.saveCheckpoint();
            }
        }

        private void failOver() throws StretchcException {
            if (faults == Faults.ALL && !sites.stopped.isEmpty()) {
                applyIfPlanned(operator.tryPlanWithout(sites.stopped.firstKey()));
            }
        }

        private void reapply() throws StretchcException {
            if (!plans.isEmpty()) {
                int index = random.nextBoolean() ? plans.size() - 1 : random.nextInt(plans.size());
                log.add("apply plan " + index + " again");
                apply(random.nextBoolean() ? plans.get(index) : plans.get(index).withoutJournal());
            }
        }

        private void applyIfPlanned(MirroredPlanResult result) throws StretchcException {
            if (result instanceof MirroredPlanResult.Planned planned
                    && !planned.plan().isEmpty()) {
                log.add("plan " + plans.size() + ": " + planned.plan().title());
                plans.add(operator.save(result));
                if (random.nextInt(8) > 0) {
                    apply(plans.get(plans.size() - 1));
                }
            }
        }

        private void apply(ModelOperator.Saved saved) throws StretchcException {
            sites.hook = this::disturb;
            try {
                operator.interrupt(saved, 1 + random.nextInt(40));
            } catch (ApplyFailure e) {
                log.add("failed: " + Messages.toOneLine(e.getMessage()));
            }
        }

        private void disturb(String step) throws ApplyFailure {
            log.add("  " + step);
            switch (random.nextInt(60)) {
                case 0 -> throw ApplyFailure.stopped(ApplyFailure.Reason.CALL_FAILED, "no reply");
                case 1 -> sites.observationsToFail = 2;
                case 2 -> sites.isLinkCut = true;
                default -> {
                    if (random.nextInt(3) == 0) {
                        sites.runClients();
                    }
                }
            }
        }
    }
}
