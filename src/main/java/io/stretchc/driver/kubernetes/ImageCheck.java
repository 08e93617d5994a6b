package io.stretchc.driver.kubernetes;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.stretchc.driver.HostException;
import io.stretchc.language.topology.ServerVersion;
import io.stretchc.platform.process.ProcessResult;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.run.Clock;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Finds out which nats-server the next pod of a StatefulSet would run. A tag does not say that the image can be pulled,
 * has a shell, or has that version.
 */
record ImageCheck(KubernetesSite site, Clock clock) {
    private static final String COMMAND = "nats-server --version";
    private static final Pattern VERSION = Pattern.compile("v(\\d+\\.\\d+\\.\\d+)");

    /** The settings that decide whether a pod is admitted, where it runs, and how it gets its image. */
    private static final List<String> POD_SETTINGS =
            List.of("imagePullSecrets", "serviceAccountName", "nodeSelector", "tolerations", "securityContext");

    private static final List<String> CONTAINER_SETTINGS =
            List.of("name", "image", "imagePullPolicy", "securityContext", "resources");

    /** Asks a running pod with that image if there is one, and otherwise a pod that ends at once. */
    ServerVersion findVersion(PodTemplate template, KubernetesSite.Objects objects) throws HostException {
        Optional<Pod> running = objects.pods().values().stream()
                .filter(pod -> pod.isRunning() && pod.template().image().equals(template.image()))
                .findFirst();
        String output = running.isPresent() ? site.shell(running.get().name()).readVersion() : runOnce(template);
        Matcher version = VERSION.matcher(output);
        return (version.find() ? ServerVersion.parse(version.group(1)) : Optional.<ServerVersion>empty())
                .orElseThrow(() -> new HostException(Messages.format("""
                        The image `%s` does not run `%s` in a shell. Use a tag that ends with `-alpine`.""", template.image(), COMMAND)));
    }

    private String runOnce(PodTemplate template) throws HostException {
        String name = "stretchc-image-check-" + clock.now().toEpochMilli();
        ProcessResult created = site.kubectl().save(toManifest(name, template));
        if (!created.isSuccess()) {
            throw site.kubectl().failure("create", created);
        }
        var control = new PodControl(site, name, clock);
        try {
            control.awaitCompletion();
            return control.readLog();
        } catch (HostException e) {
            throw new HostException(Messages.format("""
                    No pod can start with the image `%s`. Check its name, and the credentials for its registry.""", template.image()));
        } finally {
            site.kubectl().delete("pod/" + name);
        }
    }

    private static JsonNode toManifest(String name, PodTemplate template) {
        ObjectNode pod =
                JsonNodeFactory.instance.objectNode().put("apiVersion", "v1").put("kind", "Pod");
        ServersSecret.LABELS.forEach(pod.putObject("metadata").put("name", name).putObject("labels")::put);
        ObjectNode container = template.container().<ObjectNode>deepCopy().retain(CONTAINER_SETTINGS);
        container.putArray("command").add("sh").add("-c").add(COMMAND);
        ObjectNode spec =
                template.spec().<ObjectNode>deepCopy().retain(POD_SETTINGS).put("restartPolicy", "Never");
        spec.putArray("containers").add(container);
        return pod.set("spec", spec);
    }
}
