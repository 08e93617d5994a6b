package io.stretchc.cluster.status.membership;

import io.stretchc.cluster.snapshot.Census;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.ServerVersion;
import io.stretchc.platform.text.Messages;
import io.stretchc.release.ServerFact;
import java.util.ArrayList;
import java.util.List;

/** Describes the anomalies of a {@link Census}, one sentence each. */
public final class ReachabilityText {
    public static final String DUPLICATES = "More than one process uses the server name ";
    public static final String PARTITIONED = "Partitioned servers (running, but not reachable through the cluster): ";
    public static final String UNDECLARED = "Running servers that are not in the topology: ";
    public static final String MISSING = "Unreachable servers: ";
    public static final String CLAIMS = "More than one server claims to be the meta leader: ";

    private ReachabilityText() {}

    /** Describes servers that were only partially observed, with the usual cause. */
    public static String describePartiallyObserved(List<ServerName> servers) {
        return Messages.format(
                "%s [is|are] up, but sent incomplete data. The usual cause is a slow or busy link from this host.",
                servers);
    }

    public static String describeUnsupportedVersion(ServerVersion unsupported) {
        return "A server runs nats-server " + unsupported + ", but the oldest supported version is "
                + ServerFact.SUPPORTED.since() + ".";
    }

    /** Returns the sentences, the most urgent first. */
    public static List<String> describe(Census census) {
        var sentences = new ArrayList<String>();
        if (census.hasForeignClusters()) {
            sentences.add(census.describeForeignClusters());
        }
        if (census.isClusterDown()) {
            sentences.add(ConnectedClusterAdvice.describeOwnClusterDown(census));
        }
        addIfAny(sentences, census.duplicates(), DUPLICATES);
        addIfAny(sentences, census.partitioned(), PARTITIONED);
        addIfAny(sentences, census.undeclared(), UNDECLARED);
        addIfAny(sentences, census.missing(), MISSING);
        if (census.hasSeveralMetaLeaders()) {
            addIfAny(sentences, census.metaLeaderClaims(), CLAIMS);
        }
        ServerVersion unsupported = census.unsupportedVersion();
        if (unsupported != null) {
            sentences.add(describeUnsupportedVersion(unsupported));
        }
        if (census.hasMixedVersions()) {
            sentences.add("The servers run different versions: " + Messages.quoteAll(census.versions()) + ".");
        }
        return sentences;
    }

    private static void addIfAny(List<String> sentences, List<?> names, String text) {
        if (!names.isEmpty()) {
            sentences.add(text + Messages.quoteAll(names) + ".");
        }
    }
}
