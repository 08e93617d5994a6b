package io.stretchc.change.diff;

import io.stretchc.change.diff.ServerChange.ClassifiedChange;
import io.stretchc.compiler.compile.SettingChange.How;
import io.stretchc.language.topology.ServerVersion;
import io.stretchc.release.ChangeEffects;
import io.stretchc.release.ChangeEffects.Effect;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Looks up the class of changes for one version. The table alone decides it; other code adds which servers and streams
 * are hit, and the way out.
 *
 * @param version the version that gets the changes; null if it is unknown
 */
public record MeasuredEffects(ChangeEffects table, @Nullable ServerVersion version) {
    /** Returns whether the table has this result for a row. */
    boolean is(Effect effect, String key, How how) {
        return table.of(key, how.word(), version) == effect;
    }

    /** Returns the keys of a server and of its accounts whose changes have this effect. */
    Stream<ChangedKey> find(Effect effect, ServerChange server) {
        return Stream.concat(server.settings().stream(), server.accountSettings().stream())
                .flatMap(setting -> find(effect, setting).stream());
    }

    /** Returns the keys of a change that have this effect. A destructive block stands for the settings in it. */
    public List<ChangedKey> find(Effect effect, ClassifiedChange setting) {
        var found = new ArrayList<ChangedKey>();
        ChangedKey destructive = null;
        for (ChangedKey key : setting.keys()) {
            if (destructive != null && key.isWithin(destructive.name())) {
                continue;
            }
            Effect measured = table.of(key.key(), key.how().word(), version);
            if (measured == Effect.DESTRUCTIVE) {
                destructive = key;
            }
            if (measured == effect) {
                found.add(key);
            }
        }
        return found;
    }

    /** Returns the names of the changed settings whose effect is unknown. */
    List<String> findUnknown(List<ServerChange> servers) {
        return servers.stream()
                .flatMap(server -> find(Effect.UNKNOWN, server))
                .map(ChangedKey::name)
                .distinct()
                .sorted()
                .toList();
    }
}
