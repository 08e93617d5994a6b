package io.stretchc.importer;

import io.stretchc.compiler.conf.ConfBlock;
import io.stretchc.compiler.conf.ConfBlock.Place;
import io.stretchc.platform.template.PackagedText;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The command line of a nats-server (2.9 to 2.15), whose options count more than the configuration. */
record CommandLine(Map<String, String> options) {
    /** The setting that an option stands for, by its names; a setting that begins with {@code +} is on without a value. */
    private static final Map<String, String> SETTINGS = settings(PackagedText.table("release/options.txt"));

    /** Reads the words after the name of the program. */
    static CommandLine of(List<String> words) {
        var options = new LinkedHashMap<String, String>();
        for (Iterator<String> i = words.iterator(); i.hasNext(); ) {
            String word = i.next();
            int sign = word.indexOf('=');
            String name = (sign < 0 ? word : word.substring(0, sign)).replaceFirst("^--?", "");
            String setting = SETTINGS.get(name);
            if (word.startsWith("-") && setting != null) {
                boolean on = setting.startsWith("+");
                String value = sign >= 0 ? word.substring(sign + 1) : on || !i.hasNext() ? "true" : i.next();
                options.put(setting.replaceFirst("^\\+", ""), value);
            }
        }
        return new CommandLine(options);
    }

    private static Map<String, String> settings(String table) {
        return table.lines()
                .map(l -> l.split(" +", -1))
                .flatMap(w -> Stream.of(w).skip(1).map(name -> Map.entry(name, w[0])))
                .collect(java.util.stream.Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
    }

    /** The configuration file that it names; null if there is none. */
    @Nullable
    String file() {
        return options.get("config");
    }

    /** Puts what the options say into a configuration. */
    void over(ConfBlock conf, Place place) {
        options.forEach((setting, text) -> {
            String[] path = setting.split("\\.", -1);
            boolean last = path.length == 1;
            ConfBlock block = last ? conf : conf.block(path[0]);
            switch (setting) {
                case "config", "log", "verbose" -> {}
                case "both" -> List.of("debug", "trace").forEach(s -> conf.put(s, true, place));
                case "jetstream", "tls" -> conf.put(path[0], conf.getOrDefault(path[0], true), place);
                case "cluster.routes" -> block.put("routes", List.of(text.split(" *, *", -1)), place);
                case "cluster.listen" -> listen(block, text, place);
                default -> block.put(path[path.length - 1], value(setting, text), place);
            }
            if (!last) {
                conf.put(path[0], block, place);
            }
        });
    }

    /** The address for routes, in which a login can stand. */
    private static void listen(ConfBlock cluster, String url, Place place) {
        List.of("port", "host", "net").forEach(cluster::remove);
        cluster.put("listen", ServerConf.address(url), place);
        String login = url.replaceFirst("^[a-z-]+://", "");
        if (login.contains("@")) {
            String[] parts = login.substring(0, login.lastIndexOf('@')).split(":", 2);
            var authorization = new ConfBlock();
            authorization.put("user", parts[0], place);
            authorization.put("password", parts.length == 1 ? "" : parts[1], place);
            cluster.put("authorization", authorization, place);
        }
    }

    /** A value; that of a text is never a number, whatever it looks like. */
    private static Object value(String setting, String text) {
        if (text.matches("true|false") && !setting.startsWith("authorization.")) {
            return text.equals("true");
        }
        return setting.matches(".*(port|retries)") && text.matches("\\d{1,9}") ? (Object) Long.valueOf(text) : text;
    }
}
