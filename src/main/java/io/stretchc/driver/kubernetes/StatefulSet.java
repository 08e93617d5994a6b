package io.stretchc.driver.kubernetes;

import com.fasterxml.jackson.databind.JsonNode;
import java.nio.file.Path;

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
        return template()
                .container()
                .path("volumeMounts")
                .valueStream()
                .filter(mount ->
                        Path.of(directory).startsWith(mount.path("mountPath").asText()))
                .anyMatch(mount -> json.at("/spec/volumeClaimTemplates")
                        .valueStream()
                        .anyMatch(claim -> claim.at("/metadata/name").equals(mount.path("name"))));
    }
}
