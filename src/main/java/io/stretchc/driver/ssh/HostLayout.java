package io.stretchc.driver.ssh;

import io.stretchc.cluster.host.ServerLocation;
import io.stretchc.driver.CompiledServer;
import io.stretchc.language.topology.ServerVersion;
import java.util.ArrayList;

/**
 * Where the driver keeps the servers of a cluster on a host. Each cluster of a super-cluster has its own directory, so
 * nothing moves when topologies are merged.
 *
 * @param identifier the name of the directory
 */
record HostLayout(String identifier) {
    /** The working directory of servers, against which the relative paths of a topology are resolved. */
    static final String HOME = "/var/lib/nats";

    /** The path of the configuration within a revision. It includes {@code ../accounts.conf}. */
    static final String CONFIGURATION = "config/nats.conf";

    static final String ACCOUNTS = "accounts.conf";

    static HostLayout of(String cluster) {
        return new HostLayout(ServerLocation.toIdentifier(cluster));
    }

    String root() {
        return "/opt/stretchc/" + identifier;
    }

    /** Returns the directory of the start permits, which every boot empties. */
    String permits() {
        return "/run/stretchc/" + identifier;
    }

    String lockFile() {
        return "/run/stretchc-" + identifier + "-apply.lock";
    }

    String permit(ServerLocation server) {
        return permits() + "/" + server.instance();
    }

    String directory(ServerLocation server) {
        return root() + "/servers/" + server.instance();
    }

    String currentRevision(ServerLocation server) {
        return directory(server) + "/current";
    }

    String binary(ServerVersion version) {
        return root() + "/binaries/" + version + "/nats-server";
    }

    /** Returns a path outside the root for what a check needs temporarily. Unlike /tmp, it allows executables. */
    String scratch(String name) {
        return "/opt/.stretchc-" + identifier + "-" + name;
    }

    static String resolve(String path) {
        return resolve(HOME, path);
    }

    /** Resolves a path on a host without looking at any file, as nats-server does for includes. */
    static String resolve(String directory, String path) {
        var segments = new ArrayList<String>();
        for (String segment : (path.startsWith("/") ? path : directory + "/" + path).split("/", -1)) {
            if (segment.equals("..")) {
                segments.subList(Math.max(0, segments.size() - 1), segments.size())
                        .clear();
            } else if (!segment.isEmpty() && !segment.equals(".")) {
                segments.add(segment);
            }
        }
        return "/" + String.join("/", segments);
    }

    /** Returns a line that includes a file. nats-server takes even an absolute path as relative to the including file. */
    static String includeLine(String includingFile, String includedFile) {
        int depth = (int) includingFile
                        .chars()
                        .filter(character -> character == '/')
                        .count()
                - 1;
        return "include \"" + "../".repeat(depth) + includedFile.substring(1) + "\"\n";
    }

    static String storeOf(CompiledServer server) {
        return resolve(server.model().storeDir());
    }
}
