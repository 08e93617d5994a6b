package io.stretchc.recovery.steps;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class ReloadInstructionsTest {
    private static final String DEPLOY = "deploy the file";
    private static final String BY_REQUEST = DEPLOY + "; then "
            + ReloadInstructions.byRequest("nats request " + ReloadInstructions.REQUEST_SUBJECT, "nats server info a1");

    @Test
    void knownServerIdReplacesThePlaceholderAndTheLookup() {
        assertThat(ReloadInstructions.withServerId(BY_REQUEST, "NABC"))
                .contains("`nats request $SYS.REQ.SERVER.NABC.RELOAD`")
                .doesNotContain(ConfigureServer.ID, "nats server info");
    }

    @Test
    void wordingOfEarlierVersionsIsRecognised() {
        String saved = DEPLOY + "; then `nats request $SYS.REQ.SERVER.SERVER_ID.RELOAD`, where SERVER_ID stands in the"
                + " first line of `nats server info a1`. If it answers with an error, put the former file" + " back";

        assertThat(ReloadInstructions.withServerId(saved, "NABC"))
                .contains("SERVER.NABC.RELOAD")
                .doesNotContain("nats server info");
        assertThat(ReloadInstructions.withoutRequest(saved)).isEqualTo(DEPLOY);
    }

    @Test
    void instructionsWithoutTheRequestOnlyDeployTheFile() {
        assertThat(ReloadInstructions.withoutRequest(BY_REQUEST)).isEqualTo(DEPLOY);
    }

    @Test
    void instructionsForAReloadBySignalAreNeverChanged() {
        String bySignal = DEPLOY + "; then " + ReloadInstructions.bySignal();

        assertThat(ReloadInstructions.withoutRequest(bySignal)).isEqualTo(bySignal);
        assertThat(ReloadInstructions.withServerId(bySignal, "NABC")).isEqualTo(bySignal);
    }
}
