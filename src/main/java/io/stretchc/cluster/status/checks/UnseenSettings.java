package io.stretchc.cluster.status.checks;

import io.stretchc.language.topology.ServerName;
import io.stretchc.platform.text.Messages;
import java.util.List;

/** The wording for servers whose whole configuration neither a digest nor their hosts have shown. */
public final class UnseenSettings {
    /** The variable that names a directory with a copy of each server's files and variables. */
    public static final String COPIES_VARIABLE = "STRETCHC_HOST_FILES";

    public static final String REMEDY = Messages.format("""
            On nats-server 2.11 or later, set every variable that the configuration uses. On any version, copy the
            files of the hosts and set %s. For the commands, run `stretchc explain IV108`.""", COPIES_VARIABLE);

    private UnseenSettings() {}

    /** Returns a clause. */
    public static String describe(List<ServerName> servers) {
        return Messages.format("""
                %s may have manual edits or other secrets: no digest could be compared, and the files that
                [it has|they have] loaded were not read""", servers);
    }
}
