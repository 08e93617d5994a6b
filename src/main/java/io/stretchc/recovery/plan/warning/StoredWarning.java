package io.stretchc.recovery.plan.warning;

/** A warning of a finished plan, which has only its text. */
public record StoredWarning(String text) implements PlanWarning {}
