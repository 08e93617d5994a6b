package io.stretchc.real;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.stretchc.application.session.ExitCode;
import io.stretchc.cluster.snapshot.StreamState;
import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;

/** One destructive change for every driver: the account {@code APP} loses JetStream, while it has a replicated stream. */
final class HarmfulChange {
    private HarmfulChange() {}

    /**
     * Applies the change to the servers of that stream, with an empty table of changes, and asserts that the first of them
     * stops it and is rolled back. The topology is as before afterwards.
     *
     * @param compile writes the compiled files, for a driver that reads them
     */
    static void assertUndone(Operator operator, String stream, Runnable compile) throws IOException {
        String before = Files.readString(operator.file(Operator.TOPOLOGY));
        Files.writeString(operator.file("before.yaml"), before);
        var options = new ArrayList<>(List.of("--from", "before.yaml"));
        List<StreamState.Replica> replicas = replicasOf(operator, stream);
        replicas.forEach(
                replica -> options.addAll(List.of("--target", replica.server().text())));
        Files.writeString(
                operator.file(Operator.TOPOLOGY),
                before.replaceFirst("(?m)^streams:.*\n( .*\n)*", "")
                        .replace("- name: APP\n", "- name: APP\n    jetstream: { enabled: false }\n")
                        .replace("{ name: APP,", "{ name: APP, jetstream: { enabled: false },"));
        compile.run();
        EmptyChangeTable.giveTo(operator);
        operator.plan(options.toArray(String[]::new));

        CommandRun apply = operator.tryApply();

        operator.environment.remove(EmptyChangeTable.VARIABLE);
        Files.writeString(operator.file(Operator.TOPOLOGY), before);
        compile.run();
        assertThat(apply.code()).as("%s", apply).isEqualTo(ExitCode.STOPPED.number());
        assertThat(apply.err())
                .contains("`APP/" + stream + "` is not loaded", "was rolled back, and serves again", "Not changed:")
                .doesNotContain("Changed:", "Possibly changed:");
        await().pollInSameThread()
                .untilAsserted(() -> assertThat(replicasOf(operator, stream)).hasSameSizeAs(replicas));
    }

    private static List<StreamState.Replica> replicasOf(Operator operator, String stream) throws IOException {
        return operator.observe().stream("APP", stream).orElseThrow().live().replicas();
    }
}
