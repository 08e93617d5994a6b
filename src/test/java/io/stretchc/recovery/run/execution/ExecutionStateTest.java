package io.stretchc.recovery.run.execution;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class ExecutionStateTest {

    @ParameterizedTest
    @EnumSource(ExecutionState.class)
    void aFinishedStepNeverChangesItsState(ExecutionState next) {
        assertThat(ExecutionState.DONE.canTransitionTo(next)).isFalse();
        assertThat(ExecutionState.FAILED.canTransitionTo(next)).isFalse();
    }

    @Test
    void aStepMakesNoSecondCallWhileOneIsInFlight() {
        assertThat(ExecutionState.CALLING.canTransitionTo(ExecutionState.CALLING))
                .isFalse();
        assertThat(ExecutionState.AWAITING_RESULT.canTransitionTo(ExecutionState.CALLING))
                .isTrue();
    }

    @Test
    void aStepThatHasRestoredItsStreamNeverRepeatsTheRestore() {
        assertThat(ExecutionState.CREATING_CONSUMERS.canTransitionTo(ExecutionState.CALLING))
                .isFalse();
    }
}
