package io.stretchc.change.diff;

import io.stretchc.change.diff.Warning.Kind;
import io.stretchc.compiler.conf.UnreadableVariable;
import io.stretchc.language.diag.Severity;
import io.stretchc.language.topology.ServerName;
import io.stretchc.platform.text.Messages;
import java.util.List;

/** Something that could not be compared. */
public sealed interface IncompleteComparison extends Warning {
    /** Encrypted servers differ in an unknown setting, which may be the key. */
    record EncryptionKeyUnverified(List<ServerName> servers) implements IncompleteComparison {
        @Override
        public Kind kind() {
            return Kind.STREAMS;
        }

        @Override
        public String text() {
            return Messages.format("""
                    The encrypted data on %s may be unreadable after a restart. The configuration differs in a
                    setting that servers do not report, which may be the JetStream encryption key. Create the plan
                    again with `--from`, naming the topology or the configuration files that are deployed now.""", Messages.quoteAfterNoun("server", servers));
        }
    }

    /** An environment variable has a value that no server can parse. */
    record VariableUnreadable(UnreadableVariable variable) implements IncompleteComparison {
        @Override
        public Kind kind() {
            return Kind.VARIABLE;
        }

        @Override
        public String text() {
            return variable.describe();
        }
    }

    /** One of two topologies only has gateways to these clusters, as before a merge of topologies. */
    record ManagedElsewhere(List<String> clusters) implements IncompleteComparison {
        @Override
        public Kind kind() {
            return Kind.UNSEEN;
        }

        @Override
        public String text() {
            return Messages.format("""
                    The servers of %s were not compared, because only one of the topologies declares them. Their
                    streams are shown as added or removed. To compare with the running servers, run `stretchc drift TOPOLOGY`.""", Messages.quoteAfterNoun("cluster", clusters));
        }
    }

    /** Only the settings that these servers report were compared. */
    record PartlyCompared(List<ServerName> servers) implements IncompleteComparison {
        @Override
        public Kind kind() {
            return Kind.UNSEEN;
        }

        @Override
        public Severity severity() {
            return Severity.HINT;
        }

        @Override
        public String text() {
            return Messages.format("""
                    Only the reported settings of %s were compared. Other settings may differ too, and may need a
                    restart. To compare all settings, see `stretchc explain IV108`.""", Messages.quoteAfterNoun("server", servers));
        }
    }
}
