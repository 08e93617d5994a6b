package io.stretchc.application.apply;

import static io.stretchc.recovery.run.ApplyFailures.assertRefused;
import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.application.session.Connection;
import io.stretchc.application.session.Console;
import io.stretchc.application.session.LocalClusters;
import io.stretchc.application.session.Terminal;
import io.stretchc.compiler.resolve.ServerModel;
import io.stretchc.driver.ManualDriver;
import io.stretchc.driver.ManualInstructions;
import io.stretchc.golden.GoldenFile;
import io.stretchc.language.topology.SiteName;
import io.stretchc.recovery.journal.Entry;
import io.stretchc.recovery.journal.Progress;
import io.stretchc.recovery.plan.LostSite;
import io.stretchc.recovery.plan.Plan;
import io.stretchc.recovery.plan.PlannedScenario;
import io.stretchc.recovery.run.ApplyFailure;
import io.stretchc.recovery.run.ApplyFailure.Reason;
import io.stretchc.recovery.run.Consent;
import io.stretchc.recovery.run.SimulatedCluster;
import io.stretchc.recovery.steps.Action;
import io.stretchc.recovery.steps.StartServer;
import io.stretchc.recovery.steps.Step;
import io.stretchc.recovery.steps.StepId;
import io.stretchc.render.plan.PlanSummary;
import java.io.ByteArrayInputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** What {@code apply} asks the operator, at a terminal and without one. */
class ApprovalTest {
    private static final SiteName US = new SiteName("us");
    private static final String ID = "sha256:" + "a".repeat(64);

    private final Progress progress = new Progress();
    private final StringWriter shown = new StringWriter();
    private @Nullable String approvedId = ID;
    private Plan plan = LostSite.recover("2.10.27");
    private Console console = console(Terminal.NONE, "");
    private boolean yes;
    private boolean copiesMade;
    private boolean storesEmpty;
    private @Nullable String pauseAfter;

    @Test
    void aResumedRunDoesNotAskForStoreCopiesThatTheJournalRecords() throws ApplyFailure {
        progress.add(new Entry.Attested(Instant.EPOCH, US, "fire", "me"));
        assertRefused(this::consent, Reason.CONSENT_MISSING).hasMessageContaining("--copies-made");

        markDone("copy-stores");

        assertThat(consent().attested()).containsEntry(US, "fire");
    }

    @Test
    void copiesThatTheOperatorMadeAreNotLeftToTheDriver() throws ApplyFailure {
        progress.add(new Entry.Attested(Instant.EPOCH, US, "fire", "me"));
        copiesMade = true;

        assertThat(consent().copies()).isEqualTo(Consent.Copies.MADE_BY_OPERATOR);
    }

    @Test
    void aTerminalAsksHowTheOperatorKnowsThatTheSiteIsLost() throws ApplyFailure {
        typeAtTerminal("us\nthe building has no power\ncopied\n");
        assertThat(consent().attested()).containsEntry(US, "the building has no power");

        typeAtTerminal("us\n\ncopied\n");
        assertRefused(this::consent, Reason.ATTESTATION_WITHOUT_REASON);
    }

    @Test
    void thePromptShowsTheSummaryTheDataAtRiskAndTheTitlesOfIrreversibleSteps() throws ApplyFailure {
        approvedId = null;
        typeAtTerminal("yes\nus\nthe building has no power\ncopied\n");

        assertThat(consent().how()).isEqualTo("terminal");

        Step irreversible = plan.irreversible().get(0);
        assertThat(shown.toString())
                .containsIgnoringWhitespaces(
                        PlanSummary.headline(plan), irreversible.action().title(), "APP/foo")
                .doesNotContain(irreversible.id().text());
        new GoldenFile(Path.of("src/test/golden/executor/approval-prompt.txt"))
                .assertMatches(shown.toString().stripTrailing() + "\n");
    }

    @Test
    void yesAtATerminalNamesTheOptionThatApprovesIrreversibleSteps() throws ApplyFailure {
        approvedId = null;
        yes = true;
        typeAtTerminal("yes\nus\nfire\ncopied\n");

        assertThat(consent().how()).isEqualTo("terminal");
        assertThat(shown.toString()).contains("`--yes`", "`--approve " + "a".repeat(12) + "`");
    }

    @Test
    void onlyYesApprovesAtATerminal() throws ApplyFailure {
        approvedId = null;
        typeAtTerminal("y\n");
        assertRefused(this::consent, Reason.WRONG_ANSWER);

        typeAtTerminal("a".repeat(12) + "\n");
        assertRefused(this::consent, Reason.WRONG_ANSWER);

        typeAtTerminal("yes\nus\nfire\ncopied\n");
        assertThat(consent().how()).isEqualTo("terminal");
    }

    @Test
    void withoutATerminalAStartWithAnEmptyStoreNeedsStoresEmpty() {
        assertThat(emptyStoreRefusal()).get().asString().contains("start-emea_4", "--stores-empty");

        storesEmpty = true;
        assertThat(emptyStoreRefusal()).isEmpty();
    }

    @Test
    void aCompletedStartNeedsNoEmptyStoreConfirmation() {
        markDone("start-emea_4");

        assertThat(emptyStoreRefusal()).isEmpty();
    }

    @Test
    void storesEmptyDoesNotCoverAServerThatIsStillToBeStopped() {
        plan = PlannedScenario.of("refill", "2.10.27").plan();
        storesEmpty = true;
        String lastStop = LostSite.ids(plan).stream()
                .filter(id -> id.startsWith("stop-"))
                .reduce((a, b) -> b)
                .orElseThrow();
        assertThat(emptyStoreRefusal()).get().asString().contains("--pause-after stop-");

        pauseAfter = lastStop;
        assertThat(emptyStoreRefusal()).isEmpty();

        LostSite.ids(plan).stream().filter(id -> id.startsWith("stop-")).forEach(this::markDone);
        pauseAfter = null;
        assertThat(emptyStoreRefusal()).isEmpty();
    }

    @Test
    void aTerminalAsksBeforeEachStartWithAnEmptyStore() {
        var start = (StartServer) plan.steps().stream()
                .map(Step::action)
                .filter(StartServer.class::isInstance)
                .findFirst()
                .orElseThrow();
        ServerModel server = LostSite.RICH.backbone().standbys().get(0);
        typeAtTerminal("empty\nno\n");
        var emptyStores = new EmptyStores(console, options(), plan, progress);

        assertThat(emptyStoreRefusal()).isEmpty();
        assertThat(emptyStores.confirms(start, server)).isTrue();
        assertThat(emptyStores.confirms(start, server)).isFalse();
    }

    private Consent consent() throws ApplyFailure {
        return new Approval(console, options(), new Approvable.OfCluster(plan), ID, progress, "me")
                .obtainConsent(new ManualDriver(plan, ManualInstructions.AS_PLANNED, question -> false)::copies);
    }

    private Optional<String> emptyStoreRefusal() {
        return new EmptyStores(console, options(), plan, progress).refusal(Action::needsEmptyStore);
    }

    private void markDone(String step) {
        progress.add(new Entry.Done(Instant.EPOCH, new StepId(step), 0, Entry.How.SEEN));
    }

    private void typeAtTerminal(String answers) {
        console = console(Terminal.of("out,err"), answers);
    }

    private ApplyOptions options() {
        return new ApplyOptions(
                "plan.yaml",
                null,
                approvedId,
                yes,
                List.of(),
                null,
                copiesMade,
                false,
                storesEmpty,
                null,
                null,
                null,
                false,
                /* exact= */ false,
                false,
                pauseAfter,
                null,
                "out",
                1,
                1,
                false,
                Connection.NONE);
    }

    private Console console(Terminal terminal, String input) {
        var screen = new PrintWriter(shown);
        return new Console(
                screen,
                screen,
                new ByteArrayInputStream(input.getBytes(StandardCharsets.UTF_8)),
                Map.of(),
                terminal,
                Terminal.NONE,
                LocalClusters.NONE,
                new SimulatedCluster(LostSite.world("2.10.27")));
    }
}
