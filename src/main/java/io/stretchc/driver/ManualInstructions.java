package io.stretchc.driver;

import io.stretchc.language.topology.ServerName;
import io.stretchc.recovery.steps.ConfigureServer;
import io.stretchc.recovery.steps.RetagServer;
import io.stretchc.recovery.steps.StartServer;
import java.util.Optional;

/**
 * Words manual steps with details that a plan does not know, such as the directory of the compiled files. Where a
 * method returns empty, the operator gets the instructions in the plan.
 */
public interface ManualInstructions {
    /** Adds nothing to the instructions in the plan. */
    ManualInstructions AS_PLANNED = new ManualInstructions() {};

    default Optional<String> describeStart(StartServer action) {
        return Optional.empty();
    }

    default Optional<String> describeRetag(RetagServer action) {
        return Optional.empty();
    }

    /** Says how to deploy a configuration, and how to make the server use it. */
    default Optional<String> describeConfigure(ConfigureServer action) {
        return Optional.empty();
    }

    /** Says only how to deploy a configuration. */
    default Optional<String> describeDeployment(ConfigureServer action) {
        return Optional.empty();
    }

    /** Says only how to reload a server whose configuration is deployed. */
    default Optional<String> describeReload(ServerName server) {
        return Optional.empty();
    }
}
