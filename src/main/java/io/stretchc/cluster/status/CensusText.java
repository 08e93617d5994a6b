package io.stretchc.cluster.status;

import io.stretchc.cluster.snapshot.Census;
import io.stretchc.language.diag.Messages;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.ServerVersion;
import io.stretchc.release.ServerFact;
import java.util.ArrayList;
import java.util.List;

/** Describes the anomalies of a {@link Census}, one sentence each. */
public final class CensusText {
    static final String DOUBLES = "More than one process answers under the name: ";
    static final String CUT_OFF = "These servers accept connections but are not reachable through the cluster: ";
    static final String STRANGERS = "These servers answer, but the topology does not have them: ";
    static final String MISSING = "These servers did not answer: ";
    static final String CLAIMS = "More than one server claims to be the leader of the meta group: ";

    private CensusText() {}

    /** Describes servers that were only partially observed, with the usual cause. */
    public static String unheard(List<ServerName> servers) {
        return Messages.all(servers) + (servers.size() == 1 ? " runs, but has" : " run, but have")
                + " not told everything: most often, the link from here is slow or busy.";
    }

    static String tooOld(ServerVersion old) {
        return "A server runs nats-server " + old + ", but the oldest supported version is "
                + ServerFact.SUPPORTED.since() + ".";
    }

    /** Returns the sentences, the most urgent first. */
    public static List<String> of(Census census) {
        var all = new ArrayList<String>();
        if (census.twoClusters()) {
            all.add(census.otherClusters());
        }
        add(all, census.doubles(), DOUBLES);
        add(all, census.cutOff(), CUT_OFF);
        add(all, census.strangers(), STRANGERS);
        add(all, census.missing(), MISSING);
        if (census.twoLeaders()) {
            add(all, census.claims(), CLAIMS);
        }
        ServerVersion old = census.tooOld();
        if (old != null) {
            all.add(tooOld(old));
        }
        if (census.mixedVersions()) {
            all.add("The servers run different versions: " + Messages.all(census.versions()) + ".");
        }
        return all;
    }

    private static void add(List<String> all, List<?> names, String text) {
        if (!names.isEmpty()) {
            all.add(text + Messages.all(names) + ".");
        }
    }
}
