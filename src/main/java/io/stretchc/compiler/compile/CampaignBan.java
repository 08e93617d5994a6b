package io.stretchc.compiler.compile;

import io.stretchc.compiler.conf.Fingerprints;
import java.util.List;
import java.util.regex.Pattern;

/**
 * The lines of a compiled configuration that keep a server from campaigning in some Raft groups. It still votes and
 * replicates. A route permission holds back its vote requests, and a tag for each group shows that it is in effect.
 */
public final class CampaignBan {
    private static final String COMMENT = " # until the failover lifts it";
    private static final Pattern LINE = Pattern.compile("(?m)^.*" + COMMENT + "\\n");
    private static final String CLUSTER_BLOCK = "\ncluster {\n";

    private CampaignBan() {}

    /** Returns the configuration with a ban for exactly these groups, which may be none. */
    public static String withBan(String configuration, List<String> groups) {
        String plain = LINE.matcher(configuration).replaceAll("");
        return groups.isEmpty()
                ? plain
                : plain.replace(
                        CLUSTER_BLOCK,
                        "\n" + tagsLine(groups) + COMMENT + CLUSTER_BLOCK + "  " + permissionsLine(groups) + COMMENT
                                + "\n");
    }

    /** Returns the line at the top level. */
    public static String tagsLine(List<String> groups) {
        return Fingerprints.KEY_OF_BANS + ": "
                + ConfText.quoted(groups.stream().map(Fingerprints::tagOfBan).toList());
    }

    /** Returns the line in the {@code cluster} block. */
    public static String permissionsLine(List<String> groups) {
        List<String> subjects = groups.stream().map(group -> "$NRG.V." + group).toList();
        return "permissions { export: { deny: " + ConfText.quoted(subjects) + " } }";
    }
}
