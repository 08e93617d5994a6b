package io.stretchc.change.diff;

import io.stretchc.change.diff.Warning.Kind;
import io.stretchc.language.topology.SiteName;
import io.stretchc.platform.text.Messages;
import java.util.List;
import java.util.Set;

/** A change after which a failure does more harm than before. */
public sealed interface ReducedTolerance extends CriticalWarning {
    @Override
    default Kind kind() {
        return Kind.FAULT_TOLERANCE;
    }

    /** Streams, each given as {@code account/name}, no longer tolerate the same failures. */
    record StreamToleranceLost(List<String> streams, List<ToleranceLoss> losses) implements ReducedTolerance {
        @Override
        public String impact() {
            return "Fault tolerance is reduced for " + Messages.quoteAfterNoun("stream", streams) + ".";
        }

        @Override
        public String detail() {
            return ToleranceLoss.describe(losses);
        }

        @Override
        public String idPrefix() {
            return "stream-tolerance";
        }

        @Override
        public List<?> facts() {
            return List.of(streams, ToleranceLoss.facts(losses));
        }

        @Override
        public Set<String> causingKeys() {
            return Set.of("replicas", "placement", "placements", "tags", "servers", "sites");
        }
    }

    /** The meta group no longer tolerates failures that it did before. */
    record MetaToleranceLost(List<ToleranceLoss> losses) implements ReducedTolerance {
        @Override
        public String impact() {
            return "Fault tolerance is reduced for the meta group.";
        }

        @Override
        public String detail() {
            return ToleranceLoss.describe(losses)
                    + " Without a meta quorum, streams and consumers cannot be created or changed.";
        }

        @Override
        public String idPrefix() {
            return "meta-tolerance";
        }

        @Override
        public List<?> facts() {
            return ToleranceLoss.facts(losses);
        }

        @Override
        public Set<String> causingKeys() {
            return Set.of("servers", "sites", "jetstream");
        }
    }

    /** A loss of fault tolerance in only one of the mirrored sites. */
    record InSite(SiteName site, ReducedTolerance loss) implements ReducedTolerance {
        @Override
        public String impact() {
            return "In site " + Messages.quote(site) + ": " + loss.impact();
        }

        @Override
        public String detail() {
            return loss.detail();
        }

        @Override
        public String idPrefix() {
            return loss.idPrefix();
        }

        @Override
        public List<?> facts() {
            return List.of(site, loss.facts());
        }

        @Override
        public Set<String> causingKeys() {
            return loss.causingKeys();
        }

        @Override
        public List<String> streams() {
            return loss.streams();
        }
    }

    /** There is no longer a failover plan for the loss of a site. */
    record RecoveryLost(SiteName site, String obstacle) implements ReducedTolerance {
        @Override
        public String impact() {
            return "The topology no longer provides for recovery from the loss of site " + Messages.quote(site) + ".";
        }

        @Override
        public String detail() {
            return obstacle;
        }

        @Override
        public String idPrefix() {
            return "site-recovery";
        }

        @Override
        public List<?> facts() {
            return List.of(site);
        }

        @Override
        public Set<String> causingKeys() {
            return Set.of("servers", "sites", "arbiters", "stand_ins", "recovery", "server_version", "fallbacks");
        }
    }
}
