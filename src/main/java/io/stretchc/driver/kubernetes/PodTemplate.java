package io.stretchc.driver.kubernetes;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import io.stretchc.compiler.compile.PodLayout;
import io.stretchc.platform.json.JsonText;
import java.util.List;

/** The specification of a pod, or of the pods that a StatefulSet creates. */
record PodTemplate(JsonNode spec) {
    JsonNode container() {
        return findNamed(spec.path("containers"), PodLayout.CONTAINER);
    }

    String image() {
        return container().path("image").asText();
    }

    /** Returns whether the container takes its configuration from the driver. */
    boolean isManaged() {
        return JsonText.texts(container().path("args")).equals(PodLayout.arguments());
    }

    /** Returns whether the container can wait although it has a configuration. */
    boolean hasBootCheck() {
        return PodLayout.runsBootCheck(JsonText.texts(container().path("command")));
    }

    /** Returns whether the container sees the files of a Secret where the driver expects them. */
    boolean mounts(String secret) {
        String path = findNamed(container().path("volumeMounts"), PodLayout.VOLUME)
                .path("mountPath")
                .asText();
        return path.equals(PodLayout.DIRECTORY)
                && findNamed(spec.path("volumes"), PodLayout.VOLUME)
                        .findValuesAsText("name")
                        .contains(secret);
    }

    boolean hasContainer(String name) {
        return !findNamed(spec.path("containers"), name).isMissingNode();
    }

    /** Returns the variables that the template defines one by one. */
    List<String> variables() {
        return container()
                .path("env")
                .valueStream()
                .map(entry -> entry.path("name").asText())
                .toList();
    }

    /** Returns whether the container imports all variables of a Secret. */
    boolean importsVariablesOf(String secret) {
        return container().path("envFrom").findValuesAsText("name").contains(secret);
    }

    /** Returns whether the container also imports all variables of the user's own Secrets or ConfigMaps. */
    boolean importsSeveralSources() {
        return container().path("envFrom").size() > 1;
    }

    /** Returns whether the container can get a variable from elsewhere than the Secret of variables. */
    boolean mayDefine(String variable) {
        return variables().contains(variable) || importsSeveralSources();
    }

    static JsonNode findNamed(JsonNode list, String name) {
        return list.valueStream()
                .filter(item -> item.path("name").asText().equals(name))
                .findFirst()
                .orElse(MissingNode.getInstance());
    }
}
