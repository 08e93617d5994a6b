package io.stretchc.importer.deployment;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.stretchc.compiler.conf.ConfBlock;
import io.stretchc.compiler.conf.ConfBlock.Location;
import io.stretchc.compiler.conf.ConfBlock.UnresolvedVariable;
import io.stretchc.platform.template.PackagedText;
import io.stretchc.platform.text.Messages;
import io.stretchc.release.KnownSettings;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The command-line options of a nats-server (2.9 to 2.15), which override its configuration file.
 *
 * @param options the values, by the path of the setting that each option stands for
 * @param refusedArguments descriptions of the arguments with which nats-server does not start
 */
record ServerCommandLine(Map<String, String> options, List<String> refusedArguments) {
    /**
     * An option of nats-server.
     *
     * @param isFlag whether the option is true without a value
     */
    private record Option(List<String> settings, boolean isFlag) {}

    static final ServerCommandLine EMPTY = new ServerCommandLine(Map.of(), List.of());

    private static final String CONFIG = "config";
    private static final Map<String, Option> OPTIONS_BY_NAME = readOptionTable();
    private static final Pattern OPTION = Pattern.compile("--?(\\w+)(?:=(.*))?", Pattern.DOTALL);
    private static final Pattern NUMERIC_SETTING = Pattern.compile(".*(port|retries|limit|len)");

    /** Parses the arguments after the program name. An argument that is no option may be secret, and is not quoted. */
    static ServerCommandLine parse(List<String> arguments) {
        var options = new LinkedHashMap<String, String>();
        var refused = new ArrayList<String>();
        for (int i = 0; i < arguments.size(); i++) {
            Matcher parts = OPTION.matcher(arguments.get(i));
            if (!parts.matches()) {
                if (UnknownText.asVariable(arguments.get(i)).isEmpty()) {
                    refused.add("argument " + (i + 1) + ", which is not an option");
                }
                continue;
            }
            Option option = OPTIONS_BY_NAME.get(parts.group(1));
            String value = option == null || parts.group(2) != null || !option.isFlag() ? parts.group(2) : "true";
            if (value == null && i + 1 < arguments.size() && (option != null || !isOption(arguments.get(i + 1)))) {
                value = arguments.get(++i);
            }
            if (option == null) {
                refused.add("the unknown option " + Messages.quote("--" + parts.group(1)));
            } else if (value == null) {
                refused.add("the option " + Messages.quote("--" + parts.group(1)) + " without a value");
            } else {
                for (String setting : option.settings()) {
                    options.put(setting, option.isFlag() ? normalizeBoolean(value) : value);
                }
            }
        }
        return new ServerCommandLine(options, refused);
    }

    static boolean isOption(String argument) {
        return argument.startsWith("-");
    }

    private static String normalizeBoolean(String text) {
        return switch (text) {
            case "1", "t", "T", "TRUE", "True" -> "true";
            case "0", "f", "F", "FALSE", "False" -> "false";
            default -> text;
        };
    }

    private static Map<String, Option> readOptionTable() {
        var options = new HashMap<String, Option>();
        for (String line : PackagedText.readTable("release/options.txt").lines().toList()) {
            List<String> columns = List.of(line.split(" +", -1));
            String settings = columns.get(0).replace("+", "");
            var option = new Option(List.of(settings.split(",", -1)), line.startsWith("+"));
            columns.subList(1, columns.size()).forEach(name -> options.put(name, option));
        }
        return Map.copyOf(options);
    }

    /** Returns the configuration file that {@code -c} names, or null. */
    @Nullable
    String configFile() {
        return options.get(CONFIG);
    }

    /** Returns whether all arguments are valid, and one of them is an option that other programs do not have. */
    boolean isTypicalOfServer() {
        return refusedArguments.isEmpty()
                && Stream.of("jetstream", "cluster.name", "cluster.routes").anyMatch(options::containsKey);
    }

    ServerCommandLine withoutClientCredentials() {
        var others = new LinkedHashMap<>(options);
        others.keySet().removeIf(setting -> setting.startsWith("authorization."));
        return new ServerCommandLine(others, refusedArguments);
    }

    /** Overrides the settings of a configuration, however it spells them, with the options. */
    void applyTo(ConfBlock conf, Location location) {
        if (options.keySet().stream().anyMatch(setting -> setting.startsWith("tls."))) {
            // nats-server builds the TLS configuration from these options alone.
            ConfBlock tls = openBlock(conf, "tls", location);
            tls.keySet().retainAll(Set.of("timeout", "handshake_first"));
        }
        options.forEach((setting, text) -> {
            switch (setting) {
                case CONFIG, "tls" -> {}
                case "jetstream" -> applyJetStream(conf, convertValue(setting, text), location);
                case "http_port", "https_port" -> applyMonitoringPort(conf, setting, text, location);
                case "cluster.listen" -> applyClusterUrl(openBlock(conf, "cluster", location), text, location);
                default -> applySetting(conf, setting, convertValue(setting, text), location);
            }
        });
        if ("false".equals(options.get("tls"))) {
            removeSetting(conf, KnownSettings.TOP, "tls");
        }
    }

    private static void applySetting(ConfBlock conf, String setting, Object value, Location location) {
        int dot = setting.indexOf('.');
        String kind = dot < 0 ? KnownSettings.TOP : setting.substring(0, dot);
        ConfBlock block = dot < 0 ? conf : openBlock(conf, kind, location);
        String name = setting.substring(dot + 1);
        removeSetting(block, kind, name);
        if (!value.equals("")) {
            block.put(name, value, location);
        }
    }

    private static void applyJetStream(ConfBlock conf, Object isEnabled, Location location) {
        if (isEnabled.equals(true)) {
            removeSetting(openBlock(conf, "jetstream", location), "jetstream", "enabled");
        } else {
            applySetting(conf, "jetstream", isEnabled, location);
        }
    }

    /** The option replaces the port of an address such as {@code http: "host:port"}, but not its host. */
    private static void applyMonitoringPort(ConfBlock conf, String setting, String port, Location location) {
        String addressSetting = setting.replace("_port", "");
        String address = String.valueOf(removeSetting(conf, KnownSettings.TOP, addressSetting));
        String host = address.substring(0, address.lastIndexOf(':') + 1);
        applySetting(conf, setting, host.isEmpty() ? convertValue(setting, port) : "", location);
        if (!host.isEmpty()) {
            conf.put(addressSetting, host + UnknownText.display(port), location);
        }
    }

    /** Applies {@code --cluster}. The credentials in its URL replace those of the file, even if it has none. */
    private static void applyClusterUrl(ConfBlock cluster, String url, Location location) {
        List.of("listen", "port", "host", "net").forEach(name -> removeSetting(cluster, "cluster", name));
        String authority = url.replaceFirst("^[a-z-]+://", "").replaceFirst("/$", "");
        int at = authority.lastIndexOf('@');
        if (!url.isEmpty()) {
            cluster.put("listen", UnknownText.display(authority.substring(at + 1)), location);
        }
        ConfBlock authorization = openBlock(cluster, "authorization", location);
        List.of("user", "password").forEach(name -> removeSetting(authorization, "authorization", name));
        if (at >= 0) {
            String[] credentials = authority.substring(0, at).split(":", 2);
            authorization.put("user", convertText(percentDecode(credentials[0])), location);
            String password = credentials.length == 1 ? "" : credentials[1];
            authorization.put("password", convertText(percentDecode(password)), location);
        } else if (Set.of("timeout").containsAll(authorization.keySet())) {
            cluster.remove("authorization");
        }
    }

    private static String percentDecode(String text) {
        try {
            return URLDecoder.decode(text.replace("+", "%2B"), StandardCharsets.UTF_8);
        } catch (IllegalArgumentException e) {
            return text;
        }
    }

    /** Returns a block, or a new one, which then stands in its parent under the canonical name. */
    private static ConfBlock openBlock(ConfBlock parent, String name, Location location) {
        Location previous = parent.location(name);
        ConfBlock block =
                removeSetting(parent, KnownSettings.TOP, name) instanceof ConfBlock found ? found : new ConfBlock();
        parent.put(name, block, previous == null ? location : previous);
        return block;
    }

    /** Removes a setting in all its spellings, and returns its value, or null. */
    @CanIgnoreReturnValue
    private static @Nullable Object removeSetting(ConfBlock block, String kind, String name) {
        Object removed = null;
        for (String written : List.copyOf(block.keySet())) {
            if (KnownSettings.canonicalName(kind, written.toLowerCase(Locale.ROOT))
                    .equals(name)) {
                removed = block.remove(written);
            }
        }
        return removed;
    }

    /** Converts an option's value to the type of its setting. A name or password stays a string, whatever it is. */
    private static Object convertValue(String setting, String text) {
        if (setting.equals("cluster.routes") && !text.isEmpty()) {
            return Stream.of(text.split(",", -1))
                    .map(url -> convertText(url.strip()))
                    .toList();
        }
        if (setting.equals("server_name") && UnknownText.isIn(text)) {
            return new UnresolvedVariable(UnknownText.variablesIn(text).get(0));
        }
        boolean isFlag = OPTIONS_BY_NAME.values().stream()
                .anyMatch(option -> option.isFlag() && option.settings().contains(setting));
        if (isFlag && text.matches("true|false")) {
            return text.equals("true");
        }
        boolean isNumber = NUMERIC_SETTING.matcher(setting).matches() && text.matches("-?\\d{1,18}");
        return isNumber ? Long.valueOf(text) : convertText(text);
    }

    private static Object convertText(String text) {
        return UnknownText.asVariable(text)
                .filter(name -> name.matches("\\w+"))
                .<Object>map(UnresolvedVariable::new)
                .orElseGet(() -> UnknownText.display(text));
    }
}
