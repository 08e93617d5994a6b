package io.stretchc.driver.kubernetes;

import com.fasterxml.jackson.databind.JsonNode;
import java.nio.file.Path;
import java.util.Optional;

/** A StatefulSet as the API reports it. */
record StatefulSet(JsonNode json) {
    String name() {
        return json.at("/metadata/name").asText();
    }

    PodTemplate template() {
        return new PodTemplate(json.at("/spec/template/spec"));
    }

    boolean replacesPodsOnlyOnDelete() {
        return json.at("/spec/updateStrategy/type").asText().equals("OnDelete");
    }

    /** Returns whether a pod was created from the current template. */
    boolean isCurrent(Pod pod) {
        return pod.revision().equals(json.at("/status/updateRevision").asText());
    }

    /** Returns whether a directory of the container is on a volume that outlasts the pod. */
    boolean persists(String directory) {
        return findClaim(directory).isPresent();
    }

    /** Returns the size that the claim of a directory requests. */
    Optional<Long> findClaimBytes(String directory) {
        return findClaim(directory)
                .flatMap(claim -> Quantity.parseBytes(
                        claim.at("/spec/resources/requests/storage").asText()));
    }

    private Optional<JsonNode> findClaim(String directory) {
        return template()
                .container()
                .path("volumeMounts")
                .valueStream()
                .filter(mount ->
                        Path.of(directory).startsWith(mount.path("mountPath").asText()))
                .flatMap(mount -> json.at("/spec/volumeClaimTemplates")
                        .valueStream()
                        .filter(claim -> claim.at("/metadata/name").equals(mount.path("name"))))
                .findFirst();
    }
}
