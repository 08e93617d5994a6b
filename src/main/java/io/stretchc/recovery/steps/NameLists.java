package io.stretchc.recovery.steps;

import io.stretchc.compiler.resolve.FailureScope;
import io.stretchc.compiler.resolve.Role;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.SiteName;
import java.util.Collection;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Joins names for titles and sentences, without escaping them. */
public final class NameLists {
    private NameLists() {}

    /** Joins server names with commas, or returns {@code none}. */
    public static String joinAll(Collection<ServerName> names) {
        return names.isEmpty() ? "none" : names.stream().map(ServerName::text).collect(Collectors.joining(", "));
    }

    /** Joins server names with {@code or}. */
    public static String joinAlternatives(Collection<ServerName> names) {
        return names.stream().map(ServerName::text).collect(Collectors.joining(" or "));
    }

    /** Names a site, or lists the sites and servers if the failure scope has several. */
    public static String describeScope(SiteName scope) {
        List<String> names = FailureScope.decode(scope);
        return names.size() == 1 ? "site " + scope : String.join(", ", names);
    }

    /** Names a server with its role. A stand-in has the name of another server, and must not be mistaken for it. */
    static String describeServer(Role role, ServerName server) {
        return role.title() + (role == Role.STAND_IN ? " for " : " ") + server;
    }

    /** Names the placement that has these tags. */
    static String describePlacement(Collection<String> tags) {
        return tags.isEmpty() ? "any server" : "placement " + String.join(", ", tags);
    }

    /** Names the placement that has these tags, in a cluster of a super-cluster if that is not null. */
    static String describePlacement(Collection<String> tags, @Nullable String cluster) {
        if (cluster == null) {
            return describePlacement(tags);
        }
        return (tags.isEmpty() ? "" : describePlacement(tags) + " in ") + "cluster " + cluster;
    }

    /** Lists the parts of a placement: its cluster, unless that is null, and its tags. */
    public static String joinPlacement(List<String> tags, @Nullable String cluster) {
        return joinOrNone(Stream.concat(Stream.ofNullable(cluster).map(name -> "cluster " + name), tags.stream())
                .toList());
    }

    /** Joins values with commas; an empty list is {@code (none)}. */
    public static String joinOrNone(List<String> values) {
        return values.isEmpty() ? "(none)" : String.join(", ", values);
    }
}
