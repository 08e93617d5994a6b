package io.stretchc.recovery.plan;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.stretchc.platform.json.Stored;
import java.util.List;

/**
 * What a plan records of an account besides its id. Most accounts need no such record.
 *
 * @param name its name in operator mode, where the id is a public key; otherwise empty
 * @param lacksCredentials whether the plan was created without its credentials, so that no step uses them
 * @param tasks what the plan leaves to its owner, the worst first
 */
public record PlanAccount(
        @JsonProperty("id") String id,
        @JsonProperty("name") @Stored(optional = true) String name,

        @JsonProperty("without_credentials") @Stored(optional = true)
        boolean lacksCredentials,

        @JsonProperty("tasks") @Stored(optional = true) List<OwnerTask> tasks) {

    /** Returns the name if there is one, and otherwise the id. It is not escaped. */
    public String displayName() {
        return name.isEmpty() ? id : name;
    }

    public boolean hasTaskFor(String stream) {
        return tasks.stream().anyMatch(task -> task.stream().equals(stream));
    }

    public PlanAccount withTasks(List<OwnerTask> others) {
        return new PlanAccount(id, name, lacksCredentials, others);
    }
}
