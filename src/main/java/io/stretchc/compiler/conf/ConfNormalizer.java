package io.stretchc.compiler.conf;

import io.stretchc.compiler.conf.ConfBlock.Location;
import io.stretchc.compiler.resolve.GatewayUrls;
import io.stretchc.platform.template.PackagedText;
import io.stretchc.release.KnownSettings;
import io.stretchc.release.KnownVersions;
import io.stretchc.release.SettingKey;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Normalizes a configuration, so that two which nats-server (2.9 to 2.15) treats alike are equal. Each setting gets one
 * name and one form, lists are sorted, and settings with their default value are dropped.
 *
 * <p>The <em>kind</em> of a block, such as {@code cluster} or {@code user}, determines which settings it can have.
 * The {@link SettingKey} of a value determines whether it is a duration or a size.
 */
public final class ConfNormalizer {
    /**
     * The canonical name of each setting and synonym, for the kinds of blocks that {@link KnownSettings} does not list.
     */
    private static final Map<String, Map<String, String>> SYNONYMS =
            parseSynonyms(PackagedText.readTable("release/synonyms.txt"));

    /** The kind of a block, by {@code parentKind.name}; the name {@code *} matches any. */
    private static final Map<String, String> BLOCK_KINDS = parsePairs(PackagedText.readTable("release/blocks.txt"));

    /** The values that mean the default to nats-server, by {@code kind.name}. */
    private static final Map<String, Set<String>> DEFAULTS =
            parseDefaults(PackagedText.readTable("release/defaults.txt"));

    /** Lists that may be written as a single string. */
    private static final Set<String> LIST_SETTINGS = Set.of("server_tags", "urls", "routes");

    /** From 2.14, a reload is refused if the subjects that a leaf node denies are in another order. */
    private static final Set<String> ORDERED_LISTS =
            Set.of("cipher_suites", "curve_preferences", "certs", "certificates", "deny_imports", "deny_exports");

    private static final Set<String> LISTENER_BLOCKS =
            Set.of("top", "cluster", "leafnodes", "gateway", "websocket", "mqtt");

    private static final Set<String> IGNORED_IF_EMPTY =
            Set.of("accounts", "authorization", "leafnodes", "mappings", "mqtt", "websocket");

    /** Settings for inbound leaf nodes, which have no effect if {@code leafnodes} only has remotes (2.9 to 2.15). */
    private static final List<String> LEAF_LISTENER_SETTINGS = List.of("advertise", "no_advertise", "min_version");

    private static final Pattern SURROUNDING_SPACE =
            Pattern.compile("\\A\\p{IsWhite_Space}++|(?<!\\p{IsWhite_Space})\\p{IsWhite_Space}++\\z");

    private static final String JWT_PREFIX = "eyJ";
    private static final String ANY_HOST = "0.0.0.0";

    private ConfNormalizer() {}

    /** Normalizes the configuration of a server. */
    public static ConfBlock normalize(ConfBlock configuration) {
        return normalizeBlock(configuration, "top", SettingKey.ROOT);
    }

    /** Formats a duration in nanoseconds, as JetStream reports it, in its largest exact unit. */
    public static Object formatNanos(long nanos) {
        return ConfNumbers.normalizeDuration(nanos / 1e9);
    }

    /** Returns whether a size is one that somebody chose, and not a default that a server derived from free space. */
    public static boolean isRoundSize(long bytes) {
        return bytes > 0 && (bytes % 1_000_000 == 0 || bytes % (1 << 20) == 0);
    }

    private static ConfBlock normalizeBlock(ConfBlock raw, String kind, SettingKey key) {
        var block = new ConfBlock();
        boolean hasKnownNames = SYNONYMS.containsKey(kind) || KnownSettings.isBlockListed(kind);
        raw.forEach((written, value) -> {
            String lowerCase = hasKnownNames ? written.toLowerCase(Locale.ROOT) : written;
            boolean isSetting = KnownSettings.isBlockListed(kind)
                    ? KnownSettings.has(kind, lowerCase, KnownVersions.newest())
                    : hasKnownNames && lowerCase.equals(written);
            if ((hasKnownNames || kind.equals("accounts")) && raw.isReferenced(written) && !isSetting) {
                return; // It only defines a variable.
            }
            if (Fingerprints.isSetting(written, value)) {
                return;
            }
            String name = SYNONYMS.getOrDefault(kind, Map.of())
                    .getOrDefault(lowerCase, KnownSettings.canonicalName(kind, lowerCase));
            Object normalized = key.hasUserKeys() && value instanceof String text
                    ? trimEntry(text, key)
                    : normalizeValue(value, kind, name, key.child(name));
            Set<String> defaults = DEFAULTS.get(kind + "." + name);
            if (normalized != null && (defaults == null || !defaults.contains(normalized.toString()))) {
                block.put(name, normalized, raw.location(written));
            }
        });
        if (LISTENER_BLOCKS.contains(kind)) {
            normalizeListenAddress(block, kind);
            AuthorizationNormalizer.dropDefaultTimeout(block, kind);
        }
        if (kind.equals("cluster")) {
            AuthorizationNormalizer.dropUnusedRouteCredentials(block);
        }
        if (kind.equals("remote") && Boolean.TRUE.equals(block.get("no_randomize"))) {
            restoreOrderOfUrls(block, raw);
        }
        if (kind.equals("top")) {
            AuthorizationNormalizer.normalizeClientAuthorization(block);
            block.entrySet()
                    .removeIf(e -> IGNORED_IF_EMPTY.contains(e.getKey())
                            && e.getValue() instanceof ConfBlock nested
                            && nested.isEmpty());
            normalizeGateway(block);
            normalizeStoreDirectory(block);
            normalizeMonitoring(block, "http");
            normalizeMonitoring(block, "https");
        }
        return block;
    }

    /** With {@code no_randomize}, a leaf node tries its URLs in the order in which they are written. */
    private static void restoreOrderOfUrls(ConfBlock remote, ConfBlock raw) {
        raw.forEach((written, value) -> {
            if (written.matches("(?i)urls?") && value instanceof List<?> urls && !urls.isEmpty()) {
                remote.put("urls", trimUrls(urls));
            }
        });
    }

    /** Returns the URLs as nats-server keeps them: without repetitions, and without white space around each. */
    static List<Object> trimUrls(List<?> urls) {
        return urls.stream()
                .distinct()
                .<Object>map(url -> url instanceof String text ? trim(text) : url)
                .toList();
    }

    /** Removes the white space that nats-server ignores around some values. Unlike Java, it counts no-break spaces. */
    public static String trim(String text) {
        return SURROUNDING_SPACE.matcher(text).replaceAll("");
    }

    /** Returns null for a value that means the same as an absent setting. */
    private static @Nullable Object normalizeValue(Object value, String kind, String name, SettingKey key) {
        String inner = BLOCK_KINDS.getOrDefault(kind + "." + name, BLOCK_KINDS.getOrDefault(kind + ".*", ""));
        if (inner.equals("jetstream") || inner.equals("account_jetstream")) {
            return normalizeJetStream(value, inner, key);
        }
        String innerOrUnknown = inner.isEmpty() ? "other " + name : inner;
        if (value instanceof ConfBlock nested) {
            return switch (inner) {
                case "permissions" -> normalizePermissions(nested, key);
                case "mappings" -> normalizeMappings(nested, key);
                case "tls" -> normalizeTls(nested, kind);
                default -> normalizeBlock(nested, innerOrUnknown, key);
            };
        }
        if (value instanceof List<?> list) {
            String itemKind = name.equals("urls") ? kind : innerOrUnknown;
            return list.isEmpty() ? null : normalizeList(list, itemKind, name, key);
        }
        if (name.equals("include")) {
            // The path is relative to the including file, which need not be that of the server.
            return value.toString().replaceAll("(?<=^|, )(\\.\\.?/)+", "");
        }
        if (LIST_SETTINGS.contains(name) && value instanceof String) {
            return normalizeList(List.of(value), kind, name, key);
        }
        return ConfNumbers.normalize(value instanceof String text ? trimSetting(text, kind, name) : value, key);
    }

    /** In a block whose names users choose, a string is a JWT or their own text. */
    private static String trimEntry(String text, SettingKey block) {
        return block.path().equals("resolver_preload") ? trimJwt(text) : text;
    }

    private static String trimJwt(String jwt) {
        return jwt.replaceFirst("[\\r\\n]++\\z", "");
    }

    /** Advertised addresses keep their white space: nats-server ignores it, but a reload compares it. */
    private static String trimSetting(String text, String kind, String name) {
        if (name.equals("operator") && text.startsWith(JWT_PREFIX)) {
            return trimJwt(text);
        }
        return switch (kind + "." + name) {
            case "jetstream.unique_tag" -> trim(text).toLowerCase(Locale.ROOT);
            case "top.resolver", "other latency.sampling" -> trim(text);
            default -> text;
        };
    }

    private static List<Object> normalizeList(List<?> list, String kind, String name, SettingKey key) {
        SettingKey itemKey = key.item().orElse(key);
        var items = new ArrayList<Object>();
        for (Object item : list) {
            Object normalized = item instanceof ConfBlock nested ? normalizeBlock(nested, kind, itemKey) : item;
            if (normalized instanceof String text) {
                normalized = switch (name) {
                    case "server_tags" -> trim(text).toLowerCase(Locale.ROOT);
                    case "routes" -> withNatsScheme(trim(text), "nats-route://");
                    case "urls" ->
                        kind.equals("other")
                                ? GatewayUrls.withoutRepetition(withNatsScheme(trim(text), "nats-gateway://"))
                                : trim(text);
                    case "operator" -> trimSetting(text, kind, name);
                    default -> text;
                };
            }
            items.add(normalized);
        }
        if (ORDERED_LISTS.contains(name) || key.isListOfDurations()) {
            return items;
        }
        if (name.equals("gateways")) {
            return lastOfEachName(items);
        }
        return items.stream()
                .filter(i -> !(name.equals("server_tags") && i.equals("")))
                .sorted(Comparator.comparing(String::valueOf))
                .distinct()
                .toList();
    }

    /** Replaces {@code tls://} or the given scheme with {@code nats://}, which means the same. */
    private static String withNatsScheme(String address, String scheme) {
        String other = address.startsWith("tls://") ? "tls://" : scheme;
        return address.startsWith(other) ? "nats://" + address.substring(other.length()) : address;
    }

    /** nats-server uses the last of several gateways with the same name (2.9 to 2.15). */
    private static List<Object> lastOfEachName(List<Object> gateways) {
        var last = new TreeMap<String, Object>();
        gateways.forEach(
                g -> last.put(g instanceof ConfBlock nested ? String.valueOf(nested.get("name")) : g.toString(), g));
        return List.copyOf(last.values());
    }

    /** Names an unnamed cluster after its gateway, and drops the gateway to itself, as nats-server does. */
    private static void normalizeGateway(ConfBlock block) {
        ConfBlock gateway = block.block("gateway");
        Object name = gateway.get("name");
        if (name == null) {
            return;
        }
        if (block.get("cluster") instanceof ConfBlock cluster && !cluster.containsKey("name")) {
            cluster.put("name", name, gateway.location("name"));
        }
        if (gateway.get("gateways") instanceof List<?> all) {
            var others = new ArrayList<Object>(all);
            others.removeIf(g -> g instanceof ConfBlock other && name.equals(other.get("name")));
            for (Object other : others) {
                if (other instanceof ConfBlock remote && gateway.block("tls").equals(remote.get("tls"))) {
                    remote.remove("tls"); // A remote inherits the TLS of the gateway.
                }
            }
            gateway.put("gateways", others, gateway.location("gateways"));
        }
    }

    /** Moves a top-level {@code store_dir} into the {@code jetstream} block. */
    private static void normalizeStoreDirectory(ConfBlock block) {
        if (block.get("jetstream") instanceof ConfBlock jetstream) {
            Location location = block.location("store_dir");
            Object directory = block.remove("store_dir");
            if (directory != null) {
                jetstream.put("store_dir", directory, location);
            }
        }
    }

    /** JetStream of a server or account is a word, a boolean or a block. Returns null if it is disabled. */
    private static @Nullable Object normalizeJetStream(Object value, String kind, SettingKey key) {
        if (value instanceof ConfBlock nested) {
            ConfBlock normalized = normalizeBlock(nested, kind, key);
            return Boolean.FALSE.equals(normalized.get("enabled")) ? null : normalized;
        }
        return switch (value.toString().toLowerCase(Locale.ROOT)) {
            case "true", "enabled", "enable" -> new ConfBlock();
            case "false", "disabled", "disable" -> null;
            default -> value; // an unresolved variable, or a word that nats-server refuses
        };
    }

    /** A subject or a list of subjects is short for {@code allow}. */
    private static ConfBlock normalizePermissions(ConfBlock raw, SettingKey key) {
        ConfBlock block = normalizeBlock(raw, "permissions", key);
        for (String name : List.of("publish", "subscribe")) {
            Location location = block.location(name);
            Object value = block.remove(name);
            ConfBlock allowDeny = value instanceof ConfBlock nested ? nested : new ConfBlock();
            if (value != null && value != allowDeny) {
                allowDeny.put("allow", value, location);
            }
            allowDeny.replaceAll((subjects, v) -> normalizeSubjects(v instanceof List<?> list ? list : List.of(v)));
            if (!allowDeny.isEmpty()) {
                block.put(name, allowDeny, location);
            }
        }
        return block;
    }

    /** Any white space may stand around and between a subject and its queue group. */
    private static List<Object> normalizeSubjects(List<?> subjects) {
        return subjects.stream()
                .<Object>map(subject -> subject instanceof String text
                        ? text.replaceFirst("\\A\\s*+(\\S++)\\s++(\\S++)\\s*+\\z", "$1 $2")
                        : subject)
                .sorted(Comparator.comparing(String::valueOf))
                .distinct()
                .toList();
    }

    /**
     * Turns each mapping into a sorted list of destinations, each with its weight unless that is 100, and its cluster.
     */
    private static ConfBlock normalizeMappings(ConfBlock raw, SettingKey key) {
        var block = new ConfBlock();
        raw.forEach((subject, value) -> {
            var destinations = new ArrayList<String>();
            for (Object destination : value instanceof List<?> list ? list : List.of(value)) {
                if (destination instanceof ConfBlock nested) {
                    ConfBlock normalized = normalizeBlock(nested, "mapping", key.child(subject));
                    String weight = String.valueOf(normalized.get("weight")).replace("%", "");
                    destinations.add(normalized.get("destination")
                            + (weight.equals("100") ? "" : " " + weight + "%")
                            + (normalized.containsKey("cluster") ? " in " + normalized.get("cluster") : ""));
                } else {
                    destinations.add(destination.toString());
                }
            }
            block.put(subject, destinations.stream().sorted().toList(), raw.location(subject));
        });
        return block;
    }

    /** Routes and gateways always verify their peer, so {@code verify} has no effect there. */
    static ConfBlock normalizeTls(ConfBlock raw, String parentKind) {
        ConfBlock block = normalizeBlock(raw, "tls", SettingKey.TLS);
        if (parentKind.equals("cluster") || parentKind.equals("gateway")) {
            block.remove("verify");
        }
        return block;
    }

    /** Combines {@code host}, {@code net} and {@code port} into the one setting {@code listen}. */
    private static void normalizeListenAddress(ConfBlock block, String kind) {
        Object listen = block.get("listen");
        Object host = block.getOrDefault("host", block.get("net"));
        Object port = block.get("port");
        if (listen == null && port == null && host == null && !kind.equals("top")) {
            if (kind.equals("leafnodes")) {
                LEAF_LISTENER_SETTINGS.forEach(block::remove);
            }
            return;
        }
        String locatedBy = Stream.of("listen", "port")
                .filter(block::containsKey)
                .findFirst()
                .orElse("host");
        // `listen` is a port or `host:port`; separate settings override its parts.
        String address = Objects.toString(listen, "");
        int colon = address.lastIndexOf(':');
        String effectiveHost = Objects.toString(host, colon < 1 ? "" : address.substring(0, colon));
        String effectivePort = Objects.toString(port, address.substring(colon + 1));
        String normalized =
                normalizeHost(effectiveHost) + ":" + (effectivePort.isEmpty() ? defaultPort(kind) : effectivePort);
        block.put("listen", normalized, block.location(locatedBy));
        List.of("host", "net", "port").forEach(block::remove);
    }

    private static String normalizeHost(String host) {
        if (host.isEmpty()) {
            return ANY_HOST;
        }
        boolean bareIpv6 = host.contains(":") && !host.startsWith("[");
        return bareIpv6 ? "[" + host + "]" : host;
    }

    /** Only the client listener has a default port. Any other is disabled without a port. */
    private static String defaultPort(String kind) {
        return kind.equals("top") ? "4222" : "";
    }

    /** Reduces a monitoring address to its port, unless its host differs from that of the client listener. */
    private static void normalizeMonitoring(ConfBlock block, String name) {
        String portName = name + "_port";
        String declaredName = block.containsKey(name) ? name : portName;
        Object value = block.get(declaredName);
        if (value == null) {
            return;
        }
        Location location = block.location(declaredName);
        String address = value.toString();
        int colon = address.lastIndexOf(':');
        boolean sameHost = colon < 1 || String.valueOf(block.get("listen")).startsWith(address.substring(0, colon + 1));
        String port = address.substring(colon + 1);
        boolean portOnly = sameHost && port.matches("\\d{1,5}");
        block.remove(name);
        block.remove(portName);
        if (portOnly) {
            block.put(portName, Long.valueOf(port), location);
        } else {
            block.put(name, address, location);
        }
    }

    /**
     * Parses a table whose lines have a kind of block, followed by settings as {@code canonical=synonym=...}.
     *
     * @return for each kind, the canonical name of every spelling
     */
    public static Map<String, Map<String, String>> parseSynonyms(String table) {
        var names = new HashMap<String, Map<String, String>>();
        for (String line : table.lines().toList()) {
            String[] words = line.split(" ", -1);
            Map<String, String> synonyms = names.computeIfAbsent(words[0], k -> new HashMap<>());
            for (String word : List.of(words).subList(1, words.length)) {
                List<String> spellings = List.of(word.split("=", -1));
                spellings.forEach(s -> synonyms.put(s, spellings.get(0)));
            }
        }
        return names;
    }

    /** A setting may have several values, on one line or on several. */
    private static Map<String, Set<String>> parseDefaults(String table) {
        var defaults = new HashMap<String, Set<String>>();
        for (String line : table.lines().toList()) {
            List<String> words = List.of(line.strip().split("\\s+", -1));
            defaults.computeIfAbsent(words.get(0), absent -> new HashSet<>()).addAll(words.subList(1, words.size()));
        }
        return defaults;
    }

    private static Map<String, String> parsePairs(String table) {
        var pairs = new HashMap<String, String>();
        String[] words = table.trim().split("\\s+", -1);
        for (int i = 0; i < words.length; i += 2) {
            pairs.put(words[i], words[i + 1]);
        }
        return pairs;
    }
}
