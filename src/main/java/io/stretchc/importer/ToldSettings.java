package io.stretchc.importer;

import io.stretchc.compiler.conf.ConfBlock;
import io.stretchc.compiler.conf.ConfBlock.Unset;
import io.stretchc.compiler.conf.ConfMeaning;
import io.stretchc.platform.template.PackagedText;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Reduces a configuration to the settings that servers report (2.9 to 2.15), so that it can be compared with a report.
 */
public final class ToldSettings {
    private static final String ANNOUNCED = "client_advertise";

    /** A block, then the settings in it that servers report. */
    private static final Map<String, Map<String, String>> TOLD =
            ConfMeaning.names(PackagedText.table("release/told.txt"));

    private ToldSettings() {}

    /**
     * The settings of a configuration that can be compared with another one, if a server reported one of the two.
     *
     * @param configuration its meaning, as {@link ConfMeaning} gives it
     */
    public static ConfBlock of(ConfBlock configuration, ConfBlock other) {
        ConfBlock told = part(configuration, other, "top");
        clients(told, configuration, other);
        monitoring(told, configuration, other, "http");
        monitoring(told, configuration, other, "https");
        return told;
    }

    /**
     * Compares the address that clients are told. A server reports only that one: the announced address if it has one,
     * otherwise the one on which it listens.
     */
    private static void clients(ConfBlock told, ConfBlock configuration, ConfBlock other) {
        Object announced = configuration.get(ANNOUNCED);
        if (announced == null && !other.containsKey(ANNOUNCED)) {
            return;
        }
        told.remove("listen");
        Object theirs = other.getOrDefault(ANNOUNCED, other.getOrDefault("listen", ""));
        if (announced != null && !(announced instanceof Unset) && !(theirs instanceof Unset)) {
            if (!announced.equals(theirs)) {
                told.put(ANNOUNCED, announced, configuration.place(ANNOUNCED));
            }
        }
    }

    /**
     * Compares the whole addresses of monitoring. A server always reports the host; a configuration may leave it out, and
     * then it is the one on which the server listens to clients.
     */
    private static void monitoring(ConfBlock told, ConfBlock configuration, ConfBlock other, String scheme) {
        String port = scheme + "_port";
        String own = monitor(configuration, scheme);
        String theirs = monitor(other, scheme);
        if (own == null || theirs == null) {
            return;
        }
        ConfBlock.Place place = configuration.place(configuration.containsKey(scheme) ? scheme : port);
        told.remove(scheme);
        told.remove(port);
        if (own.equals(theirs) || own.contains("$") || theirs.contains("$")) {
            return;
        }
        int colon = own.lastIndexOf(':') + 1;
        if (theirs.startsWith(own.substring(0, colon))) {
            told.put(port, Long.valueOf(own.substring(colon)), place);
        } else {
            told.put(scheme, own, place);
        }
    }

    private static @Nullable String monitor(ConfBlock configuration, String scheme) {
        Object port = configuration.get(scheme + "_port");
        String listen = String.valueOf(configuration.get("listen"));
        return port == null
                ? Objects.toString(configuration.get(scheme), null)
                : listen.substring(0, listen.lastIndexOf(':') + 1) + port;
    }

    private static ConfBlock part(ConfBlock one, ConfBlock other, String kind) {
        Map<String, String> names = TOLD.getOrDefault(kind, Map.of());
        var part = new ConfBlock();
        one.forEach((name, value) -> {
            if (TOLD.containsKey(name) && value instanceof ConfBlock block) {
                part.put(name, part(block, other.block(name), name), one.place(name));
            } else if (names.containsKey(name) && comparable(name, value, one, other)) {
                part.put(name, plain(name, value), one.place(name));
            }
        });
        return part;
    }

    /**
     * Returns whether the server reports this value as written. It changes relative paths, chooses limits that are not set, and
     * may not have told its accounts. Only a release that reports `sync_interval`, from 2.10 on, reports the unique tag.
     */
    private static boolean comparable(String name, Object value, ConfBlock one, ConfBlock other) {
        return switch (name) {
            case "store_dir" ->
                value.toString().startsWith("/")
                        && other.getOrDefault(name, "/").toString().startsWith("/");
            case "max_memory_store", "max_file_store", "accounts" -> other.containsKey(name);
            case "unique_tag" -> one.containsKey("sync_interval") || other.containsKey("sync_interval");
            default -> true;
        };
    }

    /** A value without the logins in its addresses; of accounts, their names, but for those that every server has. */
    private static Object plain(String name, Object value) {
        if (value instanceof ConfBlock accounts) {
            var names = new ConfBlock();
            accounts.keySet().stream()
                    .filter(n -> !n.startsWith("$"))
                    .forEach(n -> names.put(n, new ConfBlock(), null));
            return names;
        }
        if (value instanceof List<?> list) {
            return list.stream()
                    .map(item -> item instanceof ConfBlock block
                            ? part(block, new ConfBlock(), name)
                            : item instanceof String text ? text.replaceFirst("//[^/@]*@", "//") : item)
                    .toList();
        }
        return value;
    }
}
