package io.stretchc.driver.kubernetes;

import com.fasterxml.jackson.databind.JsonNode;
import io.stretchc.driver.HostException;
import io.stretchc.language.topology.KubernetesSettings;
import io.stretchc.platform.json.JsonText;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.steps.Action;
import io.stretchc.recovery.steps.Trait;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Checks whether a NACK controller would undo a plan. It restores the placement and the replicas of a stream from its
 * resource, and creates a missing stream empty. A resource does not name a NATS account, so streams match by name.
 */
public final class NackCheck {
    private static final String API_GROUP = "jetstream.nats.io";
    private static final List<String> RESOURCES = List.of("streams", "keyvalues", "objectstores");
    private static final String CONTROLLER = "jetstream-controller";

    private final Kubectl kubectl;

    NackCheck(Kubectl kubectl) {
        this.kubectl = kubectl;
    }

    /** Creates a check that runs the {@code kubectl} of an environment. */
    public NackCheck(KubernetesSettings.Target target, Map<String, String> environment) {
        this(new Kubectl(KubectlProcess.in(environment), target));
    }

    /** Returns whether an action deletes its stream or sends its configuration. Moving a replica does neither. */
    static boolean conflictsWithResource(Action action) {
        return removesStream(action) || action.is(Trait.CONFIGURES_STREAM);
    }

    private static boolean removesStream(Action action) {
        return action.is(Trait.RECREATES_STREAM) || action.is(Trait.DELETES_STREAM);
    }

    /** Returns the conflict and its remedy; empty if there is none. */
    public Optional<String> findConflict(List<Action> actions) throws HostException {
        List<String> installed = kubectl.listResourceKinds(API_GROUP).stream()
                .filter(RESOURCES::contains)
                .map(kind -> kind + "." + API_GROUP)
                .toList();
        if (installed.isEmpty()) {
            return Optional.empty();
        }
        List<JsonNode> resources = kubectl.listEverywhere(String.join(",", installed));
        List<String> streams = actions.stream()
                .filter(action -> resources.stream().anyMatch(resource -> wouldUndo(resource, action)))
                .map(action -> Objects.requireNonNull(action.stream()).name())
                .distinct()
                .toList();
        if (streams.isEmpty()) {
            return Optional.empty();
        }
        String pauseCommands = kubectl.listEverywhere("deployments").stream()
                .filter(NackCheck::isWritingController)
                .map(this::describePause)
                .collect(Collectors.joining(" and "));
        return pauseCommands.isEmpty()
                ? Optional.empty()
                : Optional.of(Messages.format("""
                A NACK controller would undo the changes of %s. Pause it with""", streams) + " " + pauseCommands
                        + ". Start it again after the failback, or once its resources match the streams.");
    }

    /** {@code preventUpdate} does not keep the controller from creating a deleted stream again. */
    private static boolean wouldUndo(JsonNode resource, Action action) {
        JsonNode spec = resource.path("spec");
        String stream = switch (resource.path("kind").asText()) {
            case "KeyValue" -> "KV_" + spec.path("bucket").asText();
            case "ObjectStore" -> "OBJ_" + spec.path("bucket").asText();
            default -> spec.path("name").asText();
        };
        return stream.equals(Objects.requireNonNull(action.stream()).name())
                && (removesStream(action) || !spec.path("preventUpdate").asBoolean());
    }

    private static boolean isWritingController(JsonNode deployment) {
        return deployment.at("/spec/replicas").asInt() > 0
                && deployment
                        .at("/spec/template/spec/containers")
                        .valueStream()
                        .anyMatch(NackCheck::runsWritingController);
    }

    private static boolean runsWritingController(JsonNode container) {
        boolean isController = container.path("image").asText().contains(CONTROLLER)
                || JsonText.texts(container.path("command")).stream().anyMatch(word -> word.endsWith(CONTROLLER));
        return isController
                && JsonText.texts(container.path("args")).stream()
                        .noneMatch(argument -> argument.matches("--?read-only(=true)?"));
    }

    private String describePause(JsonNode deployment) {
        var target = new KubernetesSettings.Target(
                kubectl.target().context(), deployment.at("/metadata/namespace").asText());
        return new Kubectl(kubectl.process(), target)
                .describe("scale", "deployment", deployment.at("/metadata/name").asText(), "--replicas=0");
    }
}
