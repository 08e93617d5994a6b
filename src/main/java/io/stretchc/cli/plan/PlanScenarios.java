package io.stretchc.cli.plan;

/** Help texts that the scenario subcommands of {@code plan} share. */
final class PlanScenarios {
    static final String SELECTED_AUTOMATICALLY = "Plain `stretchc plan` selects this scenario when it is needed.";

    private PlanScenarios() {}
}
