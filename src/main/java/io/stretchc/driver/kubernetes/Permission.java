package io.stretchc.driver.kubernetes;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.MappingIterator;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.stretchc.driver.HostException;
import io.stretchc.platform.json.JsonText;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * A request that the driver makes in the namespace of a site. The check of an image, the lock and port forwarding report
 * their own failures.
 *
 * @param resource as in a role, such as {@code pods/exec}
 */
record Permission(String group, String resource, String verb) {
    /** What any change of a server needs. */
    static final List<Permission> FOR_SERVERS = Stream.of(
                    of("", "secrets", "get", "create", "update"),
                    of("", "pods", "get", "patch", "delete"),
                    of("", "pods/exec", "create"),
                    of("", "pods/log", "get"),
                    of("apps", "statefulsets", "get"))
            .flatMap(List::stream)
            .toList();

    static final List<Permission> FOR_STANDBYS = Stream.of(
                    of("apps", "statefulsets", "create", "patch", "delete"),
                    of("", "services", "create", "patch", "delete"))
            .flatMap(List::stream)
            .toList();

    private static final ObjectMapper JSON = new ObjectMapper();

    private static List<Permission> of(String group, String resource, String... verbs) {
        return Stream.of(verbs)
                .map(verb -> new Permission(group, resource, verb))
                .toList();
    }

    /** Asks the API which of the permissions the current user lacks. */
    static List<Permission> findMissing(List<Permission> permissions, Kubectl kubectl, String namespace)
            throws HostException {
        ObjectNode list = JSON.createObjectNode().put("apiVersion", "v1").put("kind", "List");
        ArrayNode items = list.putArray("items");
        permissions.forEach(permission -> items.add(permission.toReview(namespace)));
        String output = kubectl.run(
                List.of("create", "--validate=false", "--output=json", "--filename=-"),
                JsonText.toLine(list),
                Kubectl.READ_TIMEOUT);
        var missing = new ArrayList<Permission>();
        try (MappingIterator<JsonNode> reviews = JSON.readerFor(JsonNode.class).readValues(output)) {
            for (Permission permission : permissions) {
                if (!reviews.hasNextValue()
                        || !reviews.nextValue().at("/status/allowed").asBoolean()) {
                    missing.add(permission);
                }
            }
        } catch (IOException e) {
            throw new HostException("Cannot check the permissions: the output of `kubectl` is not JSON.");
        }
        return missing;
    }

    private ObjectNode toReview(String namespace) {
        String[] parts = resource.split("/", 2);
        ObjectNode review = JSON.createObjectNode()
                .put("apiVersion", "authorization.k8s.io/v1")
                .put("kind", "SelfSubjectAccessReview");
        review.putObject("spec")
                .putObject("resourceAttributes")
                .put("namespace", namespace)
                .put("group", group)
                .put("resource", parts[0])
                .put("subresource", parts.length > 1 ? parts[1] : "")
                .put("verb", verb);
        return review;
    }

    @Override
    public String toString() {
        return verb + " " + resource;
    }
}
