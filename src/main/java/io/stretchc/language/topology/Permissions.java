package io.stretchc.language.topology;

/** The subjects that a user may publish and subscribe to. */
public record Permissions(AllowDeny publish, AllowDeny subscribe, boolean allowResponses) {}
