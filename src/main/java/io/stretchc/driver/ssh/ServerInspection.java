package io.stretchc.driver.ssh;

import io.stretchc.cluster.host.InstalledServer.State;
import io.stretchc.cluster.host.ServerLocation;
import io.stretchc.compiler.resolve.Role;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.ServerVersion;
import io.stretchc.language.topology.SiteName;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** What a host reports about one server. Every accessor has a neutral value for a server that is not installed. */
record ServerInspection(ReportSection section) {
    boolean isManaged() {
        return section.has("managed");
    }

    /** Returns whether the server has a unit that was installed without stretchc, and that is not adopted. */
    boolean isUnmanaged() {
        return section.has("unmanaged");
    }

    /** Returns whether the server runs under a unit of its own that the driver has taken over. */
    boolean isAdopted() {
        return section.has("adopted");
    }

    boolean isRunning() {
        return section.has("running");
    }

    State state() {
        if (isRunning()) {
            return State.RUNNING;
        }
        if (section.has("fenced")) {
            return State.FENCED;
        }
        if (section.has("first-start")) {
            return State.AWAITING_FIRST_START;
        }
        // An unmanaged unit has no boot check, and may start at any time.
        return section.has("enabled") || !isManaged() ? State.INTERRUPTED : State.IDLE;
    }

    /** Returns where a managed server is, as its host has recorded it. */
    ServerLocation location(String host) {
        Role role = Stream.of(Role.values())
                .filter(candidate -> candidate.title().equals(section.text("role")))
                .findFirst()
                .orElse(Role.SERVER);
        return new ServerLocation(new ServerName(section.text("name")), role, host);
    }

    /** Returns where a managed server is installed. */
    Optional<HostLayout> layout() {
        return section.all("cluster").stream().findFirst().map(HostLayout::new);
    }

    SiteName site() {
        return new SiteName(section.text("site"));
    }

    /** Returns whether the previous revision, or the previous certificates, are those from before a plan. */
    boolean canUndo(String planId) {
        return section.all("changed-by").contains(planId);
    }

    long epoch() {
        return section.number("epoch");
    }

    Set<Integer> ports() {
        return section.ports();
    }

    Optional<ServerVersion> version() {
        return ServerVersion.parse(section.value("version"));
    }

    String configuration() {
        return section.text("configuration");
    }

    String accounts() {
        return section.text("accounts");
    }

    /** Returns when its configuration or its accounts were last written, rounded down to a second. */
    Instant modified() {
        return Instant.ofEpochSecond(section.number("modified"));
    }

    /** Returns the digest of the {@link ServerSetup} that is installed. */
    String setupDigest() {
        return section.value("setup");
    }

    /** Returns the hosts that the cluster had when the server was last set up. */
    List<String> knownHosts() {
        return section.text("hosts").lines().toList();
    }

    /** Returns the digest of each line of its environment file, by variable. */
    Map<String, String> variableDigests() {
        return section.pairs("variable");
    }

    /** Returns the digest of the users and addresses in each variable that has URLs. */
    Map<String, String> peerDigests() {
        return section.pairs("peers");
    }

    /** Returns the digest of each file of its current revision, by relative path. */
    Map<String, String> fileDigests() {
        return section.pairs("file");
    }

    /** Returns the digest of a variable or an included file; empty if its revision has no such secret. */
    Optional<String> findDigest(SecretTransfer.Kind kind, String name) {
        return switch (kind) {
            case VARIABLE -> Optional.ofNullable(variableDigests().get(name));
            case INCLUDE -> Optional.ofNullable(fileDigests().get(name));
            case FILE -> Optional.empty();
        };
    }

    boolean wasRolledBackBy(String planId) {
        return section.value("rolled-back").equals(planId);
    }

    /** Returns the arguments of an unmanaged process, without the program. */
    List<String> arguments() {
        return Stream.of(section.text("arguments").replaceFirst("\0$", "").split("\0", -1))
                .skip(1)
                .toList();
    }

    /** Returns the absolute path of the configuration that an unmanaged process was started with. */
    Optional<String> findConfigurationPath() {
        Matcher option = Pattern.compile("(?:^|\0)--?c(?:onfig)?[=\0]([^\0]+)").matcher(String.join("\0", arguments()));
        return option.find()
                ? Optional.of(HostLayout.resolve(section.text("directory"), option.group(1)))
                : Optional.empty();
    }
}
