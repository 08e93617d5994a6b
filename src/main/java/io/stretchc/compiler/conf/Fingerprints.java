package io.stretchc.compiler.conf;

import io.stretchc.platform.hash.Sha256;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The tags by which a running server shows which compiled files it has loaded. Unlike the configuration digest, every
 * version reports them, and they do not depend on the values of secrets.
 *
 * <p>Each file has its own, since either can be deployed without the other. nats-server reads the name of a setting in
 * any case, and adds up the tags of all spellings (2.9 to 2.15). So each file uses another spelling, and {@code
 * server_tags} has only the declared tags. Neither is in upper case, where it could hide an environment variable. No comparison of settings or tags sees these.
 *
 * @param tags sorted; a pod of the Helm chart has those of all pods of its release
 */
public record Fingerprints(List<String> tags) {
    public static final Fingerprints NONE = new Fingerprints(List.of());
    public static final String KEY_OF_SERVER = "Server_Tags";
    public static final String KEY_OF_ACCOUNTS = "Server_TAGS";

    /** The tags of a stand-in that may not campaign in some Raft groups. */
    public static final String KEY_OF_BANS = "Server_tags";

    private static final int DIGITS = 16;
    private static final String PREFIX = "_stretchc.";
    private static final String BAN_PREFIX = PREFIX + "ban:";
    private static final Pattern TAG = Pattern.compile(Pattern.quote(PREFIX) + "[a-z]+:[0-9a-f]{" + DIGITS + "}");
    private static final String COMMENT = " # shows stretchc which file the server has loaded";
    private static final Pattern LINE =
            Pattern.compile("(?m)^(" + KEY_OF_SERVER + "|" + KEY_OF_ACCOUNTS + "): \\[\"" + TAG + ".*\\n");

    /** What a fingerprint is a hash of. */
    public enum Part {
        /** The server's own settings, except for those that it reports exactly. */
        SERVER(KEY_OF_SERVER),
        /** All of {@code accounts.conf}. */
        ACCOUNTS(KEY_OF_ACCOUNTS),
        /** The settings of {@code accounts.conf} for which a reload may not be enough. */
        STARTUP(KEY_OF_ACCOUNTS);

        private final String key;

        Part(String key) {
            this.key = key;
        }

        /** Returns the tag for a hash in hexadecimal digits. */
        public String tagOf(String hash) {
            return prefix() + hash.substring(0, DIGITS);
        }

        private String prefix() {
            return PREFIX + name().toLowerCase(Locale.ROOT) + ":";
        }
    }

    public Fingerprints {
        tags = tags.stream().distinct().sorted().toList();
    }

    private static boolean isTag(String tag) {
        return TAG.matcher(tag).matches();
    }

    private static boolean isKey(String setting) {
        return setting.equals(KEY_OF_SERVER) || setting.equals(KEY_OF_ACCOUNTS) || setting.equals(KEY_OF_BANS);
    }

    /** Returns those among the tags of a server. */
    public static Fingerprints among(Collection<?> tags) {
        return new Fingerprints(
                tags.stream().map(String::valueOf).filter(Fingerprints::isTag).toList());
    }

    /** Returns the tags of a server that are no fingerprints. */
    public static List<String> otherTags(List<String> tags) {
        return tags.stream().filter(tag -> !isTag(tag)).toList();
    }

    /** Returns those of a parsed configuration that is not normalized. */
    public static Fingerprints of(ConfBlock configuration) {
        return among(Stream.of(KEY_OF_SERVER, KEY_OF_ACCOUNTS)
                .flatMap(key -> configuration.list(key).stream())
                .toList());
    }

    /** Returns whether a setting of a parsed configuration is a list of fingerprints. */
    static boolean isSetting(String name, Object value) {
        return isKey(name) && value instanceof List<?> list && !among(list).isEmpty();
    }

    /** Returns those in one compiled file. */
    public static Fingerprints inText(String text) {
        return among(LINE.matcher(text)
                .results()
                .flatMap(line -> TAG.matcher(line.group()).results())
                .map(MatchResult::group)
                .toList());
    }

    /** Returns those of a compiled server, which has the accounts in its own file or includes them. */
    public static Fingerprints inTexts(String server, String accounts) {
        Fingerprints own = inText(server);
        return own.hasKey(KEY_OF_ACCOUNTS)
                ? own
                : among(Stream.concat(own.tags.stream(), inText(accounts).tags.stream())
                        .toList());
    }

    /** Returns the tag of a server that may not campaign in a Raft group. */
    public static String tagOfBan(String group) {
        return BAN_PREFIX + Sha256.hex(group).substring(0, DIGITS);
    }

    public boolean showsBanFor(String group) {
        return tags.contains(tagOfBan(group));
    }

    public boolean showsAnyBan() {
        return tags.stream().anyMatch(tag -> tag.startsWith(BAN_PREFIX));
    }

    public boolean isEmpty() {
        return tags.isEmpty();
    }

    /** Returns the line of a compiled file with these tags, which belong to one file. */
    public String toLine() {
        String key = hasKey(KEY_OF_SERVER) ? KEY_OF_SERVER : KEY_OF_ACCOUNTS;
        return tags.stream().collect(Collectors.joining("\", \"", key + ": [\"", "\"]")) + COMMENT + "\n";
    }

    /** Adds these to a parsed configuration. */
    public void addTo(ConfBlock configuration) {
        Stream.of(Part.values())
                .collect(Collectors.groupingBy(
                        part -> part.key,
                        TreeMap::new,
                        Collectors.flatMapping(part -> tagsOf(part).stream(), Collectors.toList())))
                .forEach(configuration::put);
    }

    /** Returns a compiled file without the kinds of fingerprints that these lack, as an earlier release wrote it. */
    public String restrict(String text) {
        return hasKey(KEY_OF_SERVER) && hasKey(KEY_OF_ACCOUNTS)
                ? text
                : LINE.matcher(text).replaceAll(line -> hasKey(line.group(1)) ? "$0" : "");
    }

    /** Like {@link #restrict(String)}, but changes a parsed configuration. */
    public void restrict(ConfBlock configuration) {
        configuration
                .entrySet()
                .removeIf(entry -> isSetting(entry.getKey(), entry.getValue()) && !hasKey(entry.getKey()));
    }

    /** Returns the hashes of a part, for display. */
    public String hashOf(Part part) {
        return tagsOf(part).stream()
                .map(tag -> tag.substring(part.prefix().length()))
                .collect(Collectors.joining(", "));
    }

    /** Returns whether these show that a server has loaded both compiled files. */
    public boolean identify(Fingerprints compiled) {
        return !compiled.isEmpty() && tags.containsAll(compiled.tags);
    }

    /** Returns the parts of which a server with these tags is known to run another version than the compiled one. */
    public List<Part> partsDifferingFrom(Fingerprints compiled) {
        return Stream.of(Part.values())
                .filter(part -> !tagsOf(part).isEmpty() && !tags.containsAll(compiled.tagsOf(part)))
                .toList();
    }

    private boolean hasKey(String key) {
        return Stream.of(Part.values())
                .anyMatch(part -> part.key.equals(key) && !tagsOf(part).isEmpty());
    }

    private List<String> tagsOf(Part part) {
        return tags.stream().filter(tag -> tag.startsWith(part.prefix())).toList();
    }
}
