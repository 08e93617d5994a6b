package io.stretchc.release;

import io.stretchc.language.jetstream.DeclaredSettings;
import io.stretchc.language.topology.ServerVersion;
import java.util.List;
import java.util.stream.Stream;

/** The values of consumer settings that are newer than their setting. */
public enum SettingValue {
    PRIORITIZED("priority_policy", "prioritized", ServerFact.API_LEVEL_2),
    FLOW_CONTROL("ack_policy", "flow_control", ServerFact.API_LEVEL_4);

    private final String setting;
    private final String text;
    private final ServerFact fact;

    SettingValue(String setting, String text, ServerFact fact) {
        this.setting = setting;
        this.text = text;
        this.fact = fact;
    }

    public String setting() {
        return setting;
    }

    public String text() {
        return text;
    }

    /** Returns the fact that is true for the versions that accept the value. */
    public ServerFact fact() {
        return fact;
    }

    /** Returns the values that a consumer has, and that a version lacks. */
    public static List<SettingValue> findUnsupported(DeclaredSettings settings, ServerVersion version) {
        return Stream.of(values())
                .filter(value -> settings.text(value.setting).equals(value.text) && !value.fact.isTrueFor(version))
                .toList();
    }
}
