package io.stretchc.release;

import io.stretchc.language.jetstream.ApiSetting;
import io.stretchc.language.topology.ServerVersion;

/** Which versions of nats-server have a setting of streams or consumers. */
public final class SettingSupport {
    private SettingSupport() {}

    public static ServerVersion firstVersion(ApiSetting setting) {
        return ServerVersion.parse(setting.since()).orElseThrow();
    }

    public static boolean exists(ApiSetting setting, ServerVersion version) {
        return version.compareTo(firstVersion(setting)) >= 0;
    }
}
