package io.stretchc.application.apply;

import io.stretchc.compiler.resolve.ServerModel;
import io.stretchc.compiler.resolve.Workload;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.steps.Action;
import io.stretchc.recovery.steps.ShellWord;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/**
 * Words a manual step for a pod of the official Helm chart, in a topology without the Kubernetes driver.
 *
 * @param directory where {@code compile --format helm} writes the values
 */
record HelmInstructions(Path directory) {
    /** By default, `helm upgrade` restarts all pods of a release, in its own order and without waiting for replicas. */
    private static final String ON_DELETE_PATCH =
            "{\"spec\":{\"updateStrategy\":{\"type\":\"OnDelete\",\"rollingUpdate\":null}}}";

    /** Returns the commands that affect only this server's pod; empty if no compiled values describe it. */
    Optional<String> describe(ServerModel server, Action action) {
        Workload workload = Workload.of(server);
        Path values = directory.resolve(workload.statefulSet() + ".yaml");
        if (workload.isStandby() || !workload.pod().equals(server.name().text()) || !Files.exists(values)) {
            return Optional.empty();
        }
        String patch = ShellWord.joinQuoted(
                "kubectl", "patch", "statefulset", workload.statefulSet(), "--patch", ON_DELETE_PATCH);
        String upgrade = "run `" + patch + "` so that no other pod restarts, then `helm upgrade` with the values in "
                + Messages.quote(values);
        // The wait of kubectl can miss that a StatefulSet has replaced the pod (1.34). `apply` waits for the server
        // itself.
        return Optional.of(
                action.restartedServer() == null
                        ? upgrade
                        : upgrade + ", then "
                                + Messages.quote("kubectl delete pod " + workload.pod() + " --wait=false"));
    }
}
