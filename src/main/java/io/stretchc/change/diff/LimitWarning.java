package io.stretchc.change.diff;

import io.stretchc.change.diff.Warning.Kind;
import io.stretchc.compiler.compile.SettingChange;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.ServerVersion;
import io.stretchc.platform.text.Messages;
import java.util.List;

/** A limit that is lowered, or a setting that cannot change. */
public sealed interface LimitWarning extends Warning {
    @Override
    default Kind kind() {
        return Kind.LIMITS;
    }

    /** A limit of servers is lowered. */
    record ServerLimitLowered(SettingChange change, List<ServerName> servers) implements LimitWarning {
        @Override
        public String text() {
            return describeLoweredLimit(change, "on " + Messages.quoteAfterNoun("server", servers));
        }
    }

    /** A limit of an account of a cluster is lowered. */
    record AccountLimitLowered(SettingChange change, String cluster) implements LimitWarning {
        @Override
        public String text() {
            return describeLoweredLimit(change, "in cluster " + Messages.quote(cluster));
        }
    }

    /** This version cannot update a setting that changes for streams, each given as {@code account/name}. */
    record ImmutableStreamSetting(ServerVersion version, String setting, List<String> streams) implements LimitWarning {
        @Override
        public String text() {
            return Messages.format("""
                    This change of %s cannot be applied: nats-server %s cannot update `%s` of an existing stream.
                    Restore the previous value. `stretchc plan` says what else is possible.""", Messages.quoteAfterNoun("stream", streams), version, setting);
        }
    }

    private static String describeLoweredLimit(SettingChange change, String where) {
        String before = change.formatValue(change.before());
        String after = change.formatValue(change.after());
        return Messages.format("""
                The limit `%s` is lowered from %s to %s %s. Check that current usage is below the new
                limit.""", change.name(), before, after, where);
    }
}
