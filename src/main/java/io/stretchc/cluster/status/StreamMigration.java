package io.stretchc.cluster.status;

import io.stretchc.platform.text.Messages;

/** The advice that all ways out share which take streams through a backup. */
public final class StreamMigration {
    /** A backup has no later messages or acknowledgements, and no stream can be restored over an existing one. */
    private static final String PRECAUTIONS = Messages.joinLines("""
            Stop the clients before the backup. Leave the streams out of the new topology until they are restored,
            because a plan would create them empty.""");

    /** The way out of any change that no cluster can make. It continues a sentence. */
    public static final String TO_NEW_CLUSTER = withPrecautions("""
            back up the streams with `stretchc backup`, deploy a new cluster with empty stores, and run `stretchc
            restore-stream` there, with `--cluster` if placements name the old one.""");

    /** How a cluster that already runs becomes part of a super-cluster. */
    public static final String INTO_SUPER_CLUSTER = withPrecautions("""
            A cluster must join empty. Back up its streams with `stretchc backup`, using its own topology. Stop its
            servers, move their store directories away, and apply a new plan. Then run `stretchc restore-stream`.""");

    private StreamMigration() {}

    /** Appends what every backup and restore must observe. */
    public static String withPrecautions(String procedure) {
        return Messages.joinLines(procedure) + " " + PRECAUTIONS;
    }
}
