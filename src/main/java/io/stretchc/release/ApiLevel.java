package io.stretchc.release;

import io.stretchc.language.topology.ServerVersion;
import io.stretchc.platform.json.JsonText;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The JetStream API level that a stream or consumer requires. Since 2.11, servers record it in the metadata. A server
 * with a lower level keeps the data but does not serve it (2.12.15).
 */
public final class ApiLevel {
    private static final String METADATA_KEY = "_nats.req.level";
    private static final Pattern VALID_LEVEL = Pattern.compile("\\d{1,4}");
    private static final List<ServerFact> LEVELS =
            List.copyOf(EnumSet.range(ServerFact.API_LEVEL_1, ServerFact.API_LEVEL_5));

    private ApiLevel() {}

    /** Returns the level that a stream or consumer configuration requires, or 0 if its metadata has none. */
    public static int requiredBy(String configJson) {
        String level = JsonText.parseOrMissing(configJson)
                .path("metadata")
                .path(METADATA_KEY)
                .asText();
        return VALID_LEVEL.matcher(level).matches() ? Integer.parseInt(level) : 0;
    }

    /** Returns whether a version supports a level. A level above all known ones counts as unsupported. */
    public static boolean isSupported(ServerVersion version, int level) {
        return level <= 0 || (level <= LEVELS.size() && LEVELS.get(level - 1).isTrueFor(version));
    }

    /** Returns the first version that supports a level, if it is known. */
    public static Optional<ServerVersion> since(int level) {
        return level > 0 && level <= LEVELS.size()
                ? Optional.of(LEVELS.get(level - 1).since())
                : Optional.empty();
    }
}
