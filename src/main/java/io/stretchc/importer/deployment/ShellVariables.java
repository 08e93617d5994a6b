package io.stretchc.importer.deployment;

import java.util.Set;

/** The environment variables that describe a machine or a login, and so say nothing about another one. */
public final class ShellVariables {
    private static final Set<String> NAMES = Set.of("HOSTNAME", "HOME", "USER", "LOGNAME", "PWD", "TMPDIR");

    private ShellVariables() {}

    /** Returns whether a shell sets this variable without being asked to. */
    public static boolean isSetByShell(String name) {
        return NAMES.contains(name);
    }
}
