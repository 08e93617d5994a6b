package io.stretchc.compiler.compile;

import io.stretchc.compiler.resolve.ClusterModel;
import io.stretchc.platform.hash.Sha256;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;

/**
 * Keeps large accounts out of the files of a site's Secret, which holds at most 1 MiB. The Secret has each version of
 * them once, compressed. The file of a pod includes the copy that its container has extracted.
 */
public final class AccountsArchive {
    public static final int MAX_SECRET_BYTES = 1024 * 1024;

    private static final int MAX_INLINE_BYTES = 16 * 1024;

    /** The files of a pod and its boot check, without the accounts. */
    private static final int BYTES_PER_POD = 12 * 1024;

    /** The current accounts, those for a rollback, and those that lost servers and stopped standbys last ran with. */
    private static final int MAX_VERSIONS = 4;

    private static final int NAME_DIGITS = 16;
    private static final String PREFIX = "accounts.";
    private static final String SUFFIX = ".gz";
    private static final String MARKER = "# The Secret holds the accounts compressed.\n";
    private static final String BLOCK_START = "\naccounts {\n";
    private static final String BLOCK_END = "\n}\n";

    /** nats-server takes every include as relative to the including file. */
    private static final String TO_EXTRACTED = "../.." + PodLayout.RUN_DIRECTORY + "/";

    private static final String TO_SECRET = "../../.." + PodLayout.DIRECTORY + "/";
    private static final Pattern INCLUDE = Pattern.compile("(?m)^ *include \"?");
    private static final Pattern REFERENCE =
            Pattern.compile(Pattern.quote(MARKER + "include \"" + TO_EXTRACTED) + "(.+)\"\n");

    /** Extracts the archives that a container sees, and deletes the copies of earlier ones. */
    public static final String EXTRACT_SCRIPT = """
            for copy in %1$s/accounts.*.conf; do [ -e "%2$s/${copy##*/}.gz" ] || rm -f "$copy"; done
            for archive in %2$s/accounts.*.conf.gz; do
                copy=%1$s/$(basename "$archive" .gz)
                [ ! -e "$archive" ] || [ -e "$copy" ] || { gunzip -c "$archive" >"$copy.$$" && mv "$copy.$$" "$copy"; } || exit
            done
            """.formatted(PodLayout.RUN_DIRECTORY, PodLayout.DIRECTORY);

    /** The archives of one Secret: the text of each by its key. */
    private final Map<String, String> textsByKey = new TreeMap<>();

    /** Returns whether a key of the Secret has an archive. */
    public static boolean isKey(String key) {
        return key.startsWith(PREFIX) && key.endsWith(SUFFIX);
    }

    /** Marks the accounts of a {@linkplain PodLayout#flatten flat configuration} for {@link #pack}, if they are large. */
    public static String markIfLarge(String configuration) {
        int start = configuration.indexOf(BLOCK_START);
        boolean isLarge = start >= 0 && configuration.indexOf(BLOCK_END, start) - start > MAX_INLINE_BYTES;
        return isLarge ? configuration.replace(BLOCK_START, "\n" + MARKER + BLOCK_START.substring(1)) : configuration;
    }

    public static boolean isMarked(String configuration) {
        return configuration.contains(MARKER);
    }

    /** Moves marked accounts into an archive, and returns the file that the pod gets. */
    public String pack(String configuration) {
        int marker = configuration.indexOf(MARKER);
        if (marker < 0) {
            return configuration;
        }
        int start = marker + MARKER.length();
        int end = configuration.indexOf(BLOCK_END, start) + BLOCK_END.length();
        String accounts = INCLUDE.matcher(configuration.substring(start, end)).replaceAll("$0" + TO_SECRET);
        String name = PREFIX + Sha256.hex(accounts).substring(0, NAME_DIGITS) + ".conf";
        textsByKey.put(name + SUFFIX, accounts);
        return configuration.substring(0, start) + "include \"" + TO_EXTRACTED + name + "\"\n"
                + configuration.substring(end);
    }

    /** Returns the configuration from which {@link #pack} has made a file. */
    public String unpack(String file) throws IOException {
        Matcher reference = REFERENCE.matcher(file);
        if (!reference.find()) {
            return file;
        }
        String accounts = textsByKey.get(reference.group(1) + SUFFIX);
        if (accounts == null) {
            throw new IOException("an archive is missing");
        }
        return file.substring(0, reference.start())
                + MARKER
                + accounts.replace(TO_SECRET, "")
                + file.substring(reference.end());
    }

    /** Adds an archive of a Secret. */
    public void read(String key, byte[] content) throws IOException {
        try (var input = new GZIPInputStream(new ByteArrayInputStream(content))) {
            textsByKey.put(key, new String(input.readAllBytes(), StandardCharsets.UTF_8));
        }
    }

    /** Passes the key and the content of each archive to a consumer. */
    public void forEach(BiConsumer<String, byte[]> consumer) {
        textsByKey.forEach((key, text) -> consumer.accept(key, compress(text)));
    }

    /** Returns about how large the Secret of a site with so many pods gets in a failover. */
    public static long estimateSecretBytes(ClusterModel cluster, long pods) {
        String accounts =
                new ConfigCompiler(Templates.packaged()).accounts(cluster).text();
        long accountBytes = isMarked(markIfLarge(accounts))
                ? MAX_VERSIONS * (long) compress(accounts).length
                : 2 * pods * accounts.length();
        return accountBytes + pods * BYTES_PER_POD;
    }

    private static byte[] compress(String text) {
        var bytes = new ByteArrayOutputStream();
        try (var output = new GZIPOutputStream(bytes)) {
            output.write(text.getBytes(StandardCharsets.UTF_8));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return bytes.toByteArray();
    }
}
