package io.stretchc.language.topology;

import java.util.List;

/** Subjects that are allowed and denied. */
public record AllowDeny(List<String> allow, List<String> deny) {}
