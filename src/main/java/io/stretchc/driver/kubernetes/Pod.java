package io.stretchc.driver.kubernetes;

import com.fasterxml.jackson.databind.JsonNode;
import io.stretchc.compiler.compile.PodLayout;
import io.stretchc.platform.text.Messages;
import java.util.Set;

/** A pod as the API reports it. If its node is unreachable, that can be out of date. */
record Pod(JsonNode json) {
    /** The reasons for which a container waits that only the operator can remove. */
    private static final Set<String> LASTING_OBSTACLES =
            Set.of("ImagePullBackOff", "ErrImageNeverPull", "InvalidImageName", "CreateContainerConfigError");

    String name() {
        return json.at("/metadata/name").asText();
    }

    String uid() {
        return json.at("/metadata/uid").asText();
    }

    /** Returns the revision of the StatefulSet that the pod was created from. */
    String revision() {
        return json.at("/metadata/labels/controller-revision-hash").asText();
    }

    PodTemplate template() {
        return new PodTemplate(json.path("spec"));
    }

    /** Returns whether the container runs. Its server may still wait for a configuration. */
    boolean isRunning() {
        return !isTerminating() && status().path("state").has("running");
    }

    /** Returns whether a probe shows that its server runs. */
    boolean isProvenReady() {
        JsonNode container = template().container();
        return (container.has("startupProbe") || container.has("readinessProbe"))
                && status().path("ready").asBoolean();
    }

    boolean isTerminating() {
        return json.path("metadata").has("deletionTimestamp");
    }

    /** Returns how often the container has ended. */
    int exits() {
        boolean awaitsRestart = !status().path("state").has("running")
                && (status().path("state").has("terminated")
                        || status().path("lastState").has("terminated"));
        return status().path("restartCount").asInt() + (awaitsRestart ? 1 : 0);
    }

    boolean cannotStart() {
        return LASTING_OBSTACLES.contains(waitingReason());
    }

    /** Says why the container does not run, as a clause. */
    String describeState() {
        if (isTerminating()) {
            return "is being deleted";
        }
        String reason = waitingReason().isEmpty() ? json.at("/status/phase").asText() : waitingReason();
        return "is in the state " + Messages.quote(reason);
    }

    private String waitingReason() {
        return status().at("/state/waiting/reason").asText();
    }

    private JsonNode status() {
        return PodTemplate.findNamed(json.at("/status/containerStatuses"), PodLayout.CONTAINER);
    }
}
