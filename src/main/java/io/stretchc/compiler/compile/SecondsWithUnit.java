package io.stretchc.compiler.compile;

import io.stretchc.language.topology.ServerVersion;
import io.stretchc.language.topology.Setting;
import io.stretchc.release.KnownSettings;
import io.stretchc.release.ValueType;
import java.util.ArrayList;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** Gives a unit to the extra durations that are numbers of seconds, so that {@code nats-server -t} accepts them. */
record SecondsWithUnit(ServerVersion version) {
    /** Returns the extra settings of a server with {@code "20s"} in place of {@code 20}. */
    static Setting.Block in(Setting.Block extra, @Nullable ServerVersion version) {
        return version == null ? extra : new SecondsWithUnit(version).rewriteBlock(KnownSettings.TOP, extra);
    }

    private Setting.Block rewriteBlock(String block, Setting.Block settings) {
        var entries = new ArrayList<Setting.Entry>();
        for (Setting.Entry entry : settings.entries()) {
            entries.add(KnownSettings.typeOf(block, entry.name().toLowerCase(Locale.ROOT))
                    .map(type -> new Setting.Entry(entry.name(), rewrite(type, entry.value())))
                    .orElse(entry));
        }
        return new Setting.Block(entries);
    }

    private Setting rewrite(ValueType type, Setting value) {
        ValueType matched = type.match(value, version).orElse(null);
        if (matched instanceof ValueType.Seconds && value instanceof Setting.Literal seconds) {
            return new Setting.Text(seconds.value() + "s");
        }
        if (matched instanceof ValueType.Block known && value instanceof Setting.Block block) {
            return rewriteBlock(known.name(), block);
        }
        if (matched instanceof ValueType.ListOf list && value instanceof Setting.Sequence sequence) {
            return new Setting.Sequence(sequence.items().stream()
                    .map(item -> rewrite(list.items(), item))
                    .toList());
        }
        return value;
    }
}
