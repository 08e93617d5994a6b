package io.stretchc.change.diff;

import io.stretchc.cluster.status.StreamMigration;
import io.stretchc.language.topology.SiteName;
import io.stretchc.platform.text.Messages;
import java.util.List;
import java.util.Set;

/** A change of which clusters a topology mirrors, or which streams. Streams are given as {@code account/name}. */
public sealed interface MirroringChange extends CriticalWarning {
    @Override
    default Kind kind() {
        return Kind.MIRRORING;
    }

    /** One cluster becomes two mirrored ones. */
    record TurnedOn(String cluster, List<String> newClusters) implements MirroringChange {
        @Override
        public String impact() {
            return "All streams would become unavailable.";
        }

        @Override
        public String detail() {
            return Messages.format("""
                    `cluster.mirroring` replaces cluster `%s` with the clusters %s, but existing streams stay assigned to the
                    old name. No plan converts a cluster:""", cluster, newClusters) + " " + StreamMigration.TO_NEW_CLUSTER
                    + " For mirrored clusters, pass the primary site to both commands with `--in-site`.";
        }

        @Override
        public String idPrefix() {
            return "mirroring-on";
        }

        @Override
        public List<?> facts() {
            return List.of(cluster, newClusters);
        }

        @Override
        public Set<String> causingKeys() {
            return Set.of("mirroring");
        }
    }

    /** Two mirrored clusters become one. */
    record TurnedOff(List<String> clusters, String newCluster) implements MirroringChange {
        @Override
        public String impact() {
            return "All streams and their mirrors would become unavailable.";
        }

        @Override
        public String detail() {
            return Messages.format("""
                    Without `cluster.mirroring`, cluster `%s` replaces the clusters %s, but existing streams stay assigned
                    to the old name. No plan joins two clusters:""", newCluster, clusters) + " " + StreamMigration.TO_NEW_CLUSTER
                    + " For mirrored clusters, pass the primary site to both commands with `--in-site`.";
        }

        @Override
        public String idPrefix() {
            return "mirroring-off";
        }

        @Override
        public List<?> facts() {
            return List.of(clusters, newCluster);
        }

        @Override
        public Set<String> causingKeys() {
            return Set.of("mirroring");
        }
    }

    /** Sites are renamed or replaced. */
    record SitesReplaced(List<SiteName> removed, List<SiteName> added) implements MirroringChange {
        @Override
        public String impact() {
            return "The streams and mirrors in " + Messages.quoteAfterNoun("site", removed)
                    + " would become unavailable.";
        }

        @Override
        public String detail() {
            return Messages.format("""
                    The name of a site is part of the name of its cluster, and is its JetStream domain, so %s would start without
                    streams. To move a site to other hosts, keep its name and replace its servers.""", added);
        }

        @Override
        public String idPrefix() {
            return "mirrored-sites";
        }

        @Override
        public List<?> facts() {
            return List.of(removed, added);
        }

        @Override
        public Set<String> causingKeys() {
            return Set.of("sites");
        }
    }

    /** Streams get {@code mirroring: false}. */
    record StreamsUnmirrored(List<String> streams, SiteName standby) implements MirroringChange {
        @Override
        public String impact() {
            return "The messages of " + Messages.quoteAfterNoun("stream", streams)
                    + " are no longer protected from the loss of a site.";
        }

        @Override
        public String detail() {
            return Messages.format("""
                    With `mirroring: false`, a site that has no mirror starts without them when it becomes the primary. An existing
                    mirror in site `%s` is not deleted, but it gets no further changes, and is not replaced after a switchover.""", standby);
        }

        @Override
        public String idPrefix() {
            return "stream-mirroring-off";
        }

        @Override
        public List<?> facts() {
            return streams;
        }

        @Override
        public Set<String> causingKeys() {
            return Set.of("mirroring");
        }
    }

    /** Streams lose {@code mirroring: false}. */
    record StreamsMirrored(List<String> streams, SiteName standby) implements MirroringChange {
        @Override
        public String impact() {
            return "All messages of " + Messages.quoteAfterNoun("stream", streams) + " will be copied to site "
                    + Messages.quote(standby) + ".";
        }

        @Override
        public String detail() {
            return Messages.joinLines("""
                    They cross the link, and need the same storage there. If that site still has such a stream from its time as
                    the primary, the stream is replaced with a mirror.""");
        }

        @Override
        public String idPrefix() {
            return "stream-mirroring-on";
        }

        @Override
        public List<?> facts() {
            return streams;
        }

        @Override
        public Set<String> causingKeys() {
            return Set.of("mirroring");
        }
    }

    /** A switchover leaves the messages of unmirrored streams in the former primary. */
    record StreamsLeftBehind(List<String> streams, SiteName former) implements MirroringChange {
        @Override
        public String impact() {
            return "After the switchover, clients will not find the current messages of "
                    + Messages.quoteAfterNoun("stream", streams) + ".";
        }

        @Override
        public String detail() {
            return Messages.format("""
                    With `mirroring: false`, they stay in site `%s`, where the stream is parked. Its consumers continue there, so
                    keep workers connected to that site until they have processed the rest.""", former);
        }

        @Override
        public String idPrefix() {
            return "streams-left-behind";
        }

        @Override
        public List<?> facts() {
            return List.of(streams, former);
        }

        @Override
        public Set<String> causingKeys() {
            return Set.of("primary");
        }
    }
}
