package io.stretchc.importer;

import io.stretchc.compiler.conf.ConfBlock;
import io.stretchc.compiler.conf.ConfBlock.Location;
import io.stretchc.platform.template.PackagedText;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The command-line options of a nats-server (2.9 to 2.15), which override its configuration file.
 *
 * @param options the values, by the path of the setting that each option stands for
 */
record ServerCommandLine(Map<String, String> options) {
    /**
     * An option of nats-server.
     *
     * @param isFlag whether the option is true without a value
     */
    private record Option(String setting, boolean isFlag) {}

    static final ServerCommandLine EMPTY = new ServerCommandLine(Map.of());

    private static final Map<String, Option> OPTIONS_BY_NAME = readOptionTable();

    /** Parses the arguments after the program name. Unknown options are ignored. */
    static ServerCommandLine parse(List<String> arguments) {
        var options = new LinkedHashMap<String, String>();
        Iterator<String> remaining = arguments.iterator();
        while (remaining.hasNext()) {
            String[] nameAndValue = remaining.next().split("=", 2);
            Option option = OPTIONS_BY_NAME.get(nameAndValue[0].replaceFirst("^--?", ""));
            if (option == null || !nameAndValue[0].startsWith("-")) {
                continue;
            }
            if (nameAndValue.length == 2) {
                options.put(option.setting(), nameAndValue[1]);
            } else {
                options.put(option.setting(), option.isFlag() || !remaining.hasNext() ? "true" : remaining.next());
            }
        }
        return new ServerCommandLine(options);
    }

    private static Map<String, Option> readOptionTable() {
        var options = new HashMap<String, Option>();
        for (String line : PackagedText.readTable("release/options.txt").lines().toList()) {
            List<String> columns = List.of(line.split(" +", -1));
            boolean isFlag = line.startsWith("+");
            var option = new Option(isFlag ? columns.get(0).substring(1) : columns.get(0), isFlag);
            columns.subList(1, columns.size()).forEach(name -> options.put(name, option));
        }
        return Map.copyOf(options);
    }

    /** Returns the configuration file that {@code -c} names, or null. */
    @Nullable
    String configFile() {
        return options.get("config");
    }

    /** Overrides the settings of a configuration with the options. */
    void applyTo(ConfBlock conf, Location location) {
        options.forEach((setting, text) -> {
            String[] path = setting.split("\\.", -1);
            boolean isTopLevel = path.length == 1;
            ConfBlock block = isTopLevel ? conf : conf.block(path[0]);
            switch (setting) {
                case "config", "log", "verbose" -> {}
                case "both" -> List.of("debug", "trace").forEach(s -> conf.put(s, true, location));
                case "jetstream", "tls" -> conf.put(path[0], conf.getOrDefault(path[0], true), location);
                case "cluster.routes" -> block.put("routes", List.of(text.split(" *, *", -1)), location);
                case "cluster.listen" -> applyClusterUrl(block, text, location);
                default -> block.put(path[path.length - 1], convertValue(setting, text), location);
            }
            if (!isTopLevel) {
                conf.put(path[0], block, location);
            }
        });
    }

    /** Applies {@code --cluster}, whose URL may contain the route credentials. */
    private static void applyClusterUrl(ConfBlock cluster, String url, Location location) {
        List.of("port", "host", "net").forEach(cluster::remove);
        cluster.put("listen", ServerConf.addressOf(url), location);
        String authority = url.replaceFirst("^[a-z-]+://", "");
        if (authority.contains("@")) {
            String[] userAndPassword =
                    authority.substring(0, authority.lastIndexOf('@')).split(":", 2);
            var authorization = new ConfBlock();
            authorization.put("user", userAndPassword[0], location);
            authorization.put("password", userAndPassword.length == 1 ? "" : userAndPassword[1], location);
            cluster.put("authorization", authorization, location);
        }
    }

    /**
     * Converts an option's value to the type of its setting. A name or password stays a string, whatever it looks like.
     */
    private static Object convertValue(String setting, String text) {
        if (text.matches("true|false") && !setting.startsWith("authorization.")) {
            return text.equals("true");
        }
        return setting.matches(".*(port|retries)") && text.matches("\\d{1,9}") ? (Object) Long.valueOf(text) : text;
    }
}
