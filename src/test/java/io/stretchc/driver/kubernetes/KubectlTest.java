package io.stretchc.driver.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.stretchc.driver.HostException;
import io.stretchc.language.topology.KubernetesSettings;
import io.stretchc.language.topology.KubernetesSettings.Target;
import io.stretchc.platform.process.ProcessResult;
import io.stretchc.platform.process.ProcessResult.Ending;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Empty output proves nothing. The errors are those of kubectl 1.32. */
class KubectlTest {

    private static final ProcessResult SILENT_SUCCESS = new ProcessResult(Ending.EXITED, 0, "", "");
    private static final List<String> OBJECTS = List.of("pod/a", "secret/b");
    private static final String NO_POD = "Error from server (NotFound): pods \"a\" not found\n";
    private static final String NO_SECRET = "Error from server (NotFound): secrets \"b\" not found\n";
    private static final String NO_NAMESPACE = "Error from server (NotFound): namespaces \"nats\" not found\n";

    /** Returns a kubectl that prints nothing while it ignores missing objects, and has this result otherwise. */
    private static Kubectl confirmingWith(ProcessResult result) {
        return new Kubectl(
                (command, input, timeout) -> command.contains("--ignore-not-found") ? SILENT_SUCCESS : result,
                Target.CURRENT);
    }

    private static Kubectl failingWith(String errors) {
        return confirmingWith(new ProcessResult(Ending.EXITED, 1, "", errors));
    }

    @ParameterizedTest
    @ValueSource(strings = {NO_POD + NO_SECRET, NO_NAMESPACE + NO_NAMESPACE})
    void objectsAreAbsentIfTheApiSaysSo(String errors) throws HostException {
        assertThat(failingWith(errors).get(OBJECTS)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {NO_POD, "The connection to the server was refused", ""})
    void objectsAreNotAbsentUnlessTheApiSaysSoOfEach(String errors) {
        assertThatThrownBy(() -> failingWith(errors).get(OBJECTS)).isInstanceOf(HostException.class);
    }

    @Test
    void aReplyWithoutApiGroupsDoesNotShowThatOneIsAbsent() {
        var kubectl = new Kubectl(
                (command, input, timeout) -> new ProcessResult(ProcessResult.Ending.EXITED, 0, "{}", ""),
                KubernetesSettings.Target.CURRENT);

        assertThatThrownBy(() -> kubectl.listResourceKinds("apps")).isInstanceOf(HostException.class);
    }

    @Test
    void aWrapperThatLosesAllOutputIsAnError() {
        Kubectl kubectl = confirmingWith(SILENT_SUCCESS);

        assertThatThrownBy(() -> kubectl.find("pod/a")).isInstanceOf(HostException.class);
        assertThatThrownBy(() -> kubectl.listEverywhere("deployments")).isInstanceOf(HostException.class);
        assertThatThrownBy(() -> kubectl.listResourceKinds("apps")).isInstanceOf(HostException.class);
    }

    @Test
    void anObjectWhoseFirstOutputWasLostIsFound() throws HostException {
        Kubectl kubectl = confirmingWith(new ProcessResult(Ending.EXITED, 0, "{\"kind\": \"Pod\"}", ""));

        assertThat(kubectl.find("pod/a")).isPresent();
    }
}
