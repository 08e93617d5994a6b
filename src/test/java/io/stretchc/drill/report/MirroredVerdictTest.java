package io.stretchc.drill.report;

import static io.stretchc.drill.report.Drills.at;
import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.drill.report.MirroredOperation.Effects;
import io.stretchc.lab.ledger.MirroredAudit;
import io.stretchc.lab.ledger.MirroredAudit.MissingMessage;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class MirroredVerdictTest {
    private static MirroredVerdict verdict(MissingMessage... missing) {
        var audit = new MirroredAudit(List.of(missing), List.of(at(19), at(19.5)), 0, 0);
        return new MirroredVerdict(Drills.mirroredOperations(audit), audit);
    }

    private static MissingMessage saved(double ackedAt) {
        return new MissingMessage(at(ackedAt), at(ackedAt), /* isSaved= */ true);
    }

    @Test
    void eachOperationHasTheLongestPauseOfAnyStreamDuringIt() {
        assertThat(verdict().operations())
                .extracting(operation -> operation.rto().nanos())
                .containsExactly(at(2), at(6), at(3));
    }

    @Test
    void aFailoverMayLoseMessagesThatAreSavedEvenFromBeforeItsStart() {
        MirroredVerdict verdict = verdict(saved(9), saved(12));

        assertThat(verdict.operations())
                .extracting(MirroredOperation::effects)
                .containsExactly(new Effects(0, 0, 0, 0), new Effects(2, 2, at(3), 2), new Effects(0, 0, 0, 0));
        assertThat(verdict.violations()).isEmpty();
        assertThat(verdict.rpo()).isEqualTo(new Rpo(2, 0, 3, 0));
    }

    @Test
    void aFailoverMustNotLoseAMessageThatIsNotSaved() {
        MirroredVerdict verdict = verdict(saved(11), new MissingMessage(at(12), at(12), /* isSaved= */ false));

        assertThat(verdict.violations()).hasSize(1);
        assertThat(verdict.rpo().lostUnexpectedly()).isEqualTo(1);
    }

    @ParameterizedTest
    @ValueSource(doubles = {1, 4, 24, 99})
    void noOtherOperationMayLoseAMessageEvenIfItIsSaved(double ackedAt) {
        assertThat(verdict(saved(ackedAt)).violations()).hasSize(1);
    }

    @Test
    void skippedAndDuplicatedMessagesAreViolations() {
        var audit = new MirroredAudit(List.of(), List.of(), 2, 1);
        var verdict = new MirroredVerdict(Drills.mirroredOperations(audit), audit);

        assertThat(verdict.violations()).hasSize(2);
        assertThat(verdict.rpo().otherViolations()).isEqualTo(3);
    }

    @Test
    void withoutAnAuditTheEffectsAreUnknown() {
        assertThat(Drills.mirroredOperations(null))
                .extracting(MirroredOperation::effects)
                .containsOnlyNulls();
    }
}
