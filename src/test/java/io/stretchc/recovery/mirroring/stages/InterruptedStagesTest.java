package io.stretchc.recovery.mirroring.stages;

import static io.stretchc.recovery.mirroring.simulate.ModelSites.EAST;
import static io.stretchc.recovery.mirroring.simulate.ModelSites.STREAMS;
import static io.stretchc.recovery.mirroring.simulate.ModelSites.WEST;
import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.language.diag.StretchcException;
import io.stretchc.language.topology.SiteName;
import io.stretchc.recovery.mirroring.ModelOperator;
import io.stretchc.recovery.mirroring.Situation;
import io.stretchc.recovery.mirroring.simulate.ModelSites;
import io.stretchc.recovery.mirroring.state.SiteStream;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Kills each kind of plan after each of its steps, and continues in every way that an operator can. */
@Tag("slow")
class InterruptedStagesTest {
    /** What an operator does after an interruption. */
    private interface Continuation {
        void run(ModelOperator operator, ModelOperator.Saved interrupted) throws StretchcException;
    }

    @ParameterizedTest
    @EnumSource
    void samePlanEndsInTheSameState(Situation situation) throws StretchcException {
        assertSameState(situation, ModelOperator::apply);
    }

    @ParameterizedTest
    @EnumSource
    void samePlanWithoutItsJournalEndsInTheSameState(Situation situation) throws StretchcException {
        assertSameState(situation, (operator, interrupted) -> operator.apply(interrupted.withoutJournal()));
    }

    @ParameterizedTest
    @EnumSource
    void newPlanEndsInTheSameState(Situation situation) throws StretchcException {
        assertSameState(situation, (operator, interrupted) -> operator.apply(situation.plan(operator)));
    }

    @ParameterizedTest
    @EnumSource(names = {"SWITCHOVER", "FAILOVER", "FAILBACK"})
    void newPlanForTheOtherPrimaryKeepsAllMessages(Situation situation) throws StretchcException {
        afterEachStep(situation, ModelSites::runClients, (operator, interrupted) -> {
            operator.changePrimary();
            operator.sites.bringBack(EAST);
            operator.settleAndCheck();
            if (situation.compareTo(Situation.SWITCHOVER) <= 0) {
                assertThat(operator.sites.rules().findTails()).isEmpty();
            }
        });
    }

    @ParameterizedTest
    @EnumSource(names = {"SWITCHOVER", "FAILOVER", "FAILBACK"})
    void lossOfEastKeepsAllMessages(Situation situation) throws StretchcException {
        afterEachStep(situation, ModelSites::runClients, (operator, interrupted) -> loseAndRegain(EAST, operator));
    }

    @ParameterizedTest
    @EnumSource(names = {"SWITCHOVER", "FAILOVER", "FAILBACK"})
    void lossOfWestKeepsAllMessages(Situation situation) throws StretchcException {
        afterEachStep(situation, ModelSites::runClients, (operator, interrupted) -> loseAndRegain(WEST, operator));
    }

    @ParameterizedTest
    @EnumSource(
            mode = EnumSource.Mode.EXCLUDE,
            names = {"SWITCHOVER", "FAILOVER", "FAILBACK"})
    @Tag("exhaustive")
    void otherPlansKeepAllMessagesToo(Situation situation) throws StretchcException {
        newPlanForTheOtherPrimaryKeepsAllMessages(situation);
        lossOfEastKeepsAllMessages(situation);
        lossOfWestKeepsAllMessages(situation);
    }

    private static void loseAndRegain(SiteName lost, ModelOperator operator) throws StretchcException {
        ModelSites sites = operator.sites;
        SiteName survivor = operator.topology().otherSite(lost);
        sites.lose(lost);
        sites.bringBack(survivor);
        if (sites.observe(List.of(survivor)).roles().isPresent()) {
            operator.apply(operator.planWithout(lost));
            assertThat(STREAMS)
                    .as("the streams in %s accept writes", survivor)
                    .allMatch(stream -> sites.acceptsWrites(survivor, stream));
            sites.runClients();
        }
        sites.bringBack(lost);
        operator.settleAndCheck();
    }

    private static void assertSameState(Situation situation, Continuation continuation) throws StretchcException {
        ModelOperator undisturbed = situation.arrange();
        undisturbed.apply(situation.plan(undisturbed));
        List<String> expected = describe(undisturbed);
        afterEachStep(situation, sites -> {}, (operator, interrupted) -> {
            continuation.run(operator, interrupted);
            assertThat(describe(operator)).containsExactlyElementsOf(expected);
        });
    }

    private static void afterEachStep(Situation situation, Consumer<ModelSites> clients, Continuation continuation)
            throws StretchcException {
        ModelOperator start = situation.arrange();
        ModelOperator.Saved plan = situation.plan(start);
        for (int steps = 1; ; steps++) {
            ModelOperator operator = start.copy();
            var log = new ArrayList<String>();
            operator.sites.hook = step -> {
                log.add(step);
                clients.accept(operator.sites);
            };
            ModelOperator.Saved saved = plan.withoutJournal();
            if (!operator.interrupt(saved, steps)) {
                assertThat(steps).isGreaterThan(4);
                return;
            }
            log.add("INTERRUPTED");
            operator.sites.hook = log::add;
            try {
                continuation.run(operator, saved);
            } catch (AssertionError | StretchcException | RuntimeException e) {
                throw new AssertionError(situation + " fails after:\n" + String.join("\n", log), e);
            }
        }
    }

    /** Leaves out where a promoted stream opened, because each registration of message IDs uses up sequences. */
    private static List<String> describe(ModelOperator operator) throws StretchcException {
        ModelSites sites = operator.sites;
        sites.isLagging = false;
        sites.letMirrorsCopy();
        if (sites.stopped.isEmpty()) {
            operator.saveCheckpoint();
        }
        var lines =
                new ArrayList<>(List.of("clients in " + sites.clients, "writes denied in " + sites.denyingWrites()));
        sites.running()
                .forEach((site, streams) -> streams.forEach((id, stream) -> {
                    SiteStream.Form form = stream.form();
                    var metadata = new TreeMap<>(form.metadata());
                    metadata.remove("stretchc.opened_after");
                    SiteStream described = stream.describe();
                    lines.add(List.of(
                                    site,
                                    id,
                                    form.subjects(),
                                    described.isMirror(),
                                    described.parsedConfig().maxMessages(),
                                    metadata,
                                    stream.messages)
                            .toString());
                    stream.consumers
                            .values()
                            .forEach(consumer -> lines.add(List.of(
                                            site,
                                            id,
                                            consumer.name(),
                                            consumer.isPausedAsStandby(),
                                            consumer.ackFloor())
                                    .toString()));
                }));
        return lines;
    }
}
