package io.stretchc.compiler.mirroring;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.stretchc.language.jetstream.DeclaredSettings;
import io.stretchc.language.jetstream.Subjects;
import io.stretchc.language.topology.AccountName;
import io.stretchc.language.topology.Presence;
import io.stretchc.language.topology.SiteName;
import io.stretchc.language.topology.StreamName;
import io.stretchc.language.topology.StreamSpec;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The stream that keeps applications from opening streams in the standby. An update without {@code mirror} would promote a
 * mirror, but nats-server refuses any stream whose subjects overlap those of another. So the guard has one subject of each
 * declared stream of its account. It neither stores nor acknowledges a message.
 */
public final class GuardStream {
    /** Takes the place of wildcards. Publishers to any other subject that they match still get no responders. */
    private static final String UNUSED_TOKEN = "_stretchc_guard";

    private GuardStream() {}

    public static String name(SiteName site) {
        return "stretchc_guard_" + site;
    }

    /** Returns a subject without wildcards that overlaps these subjects of a stream; empty if there are none. */
    public static Optional<String> chooseSubject(List<String> subjects) {
        return subjects.stream()
                .filter(Subjects::hasWildcard)
                .findFirst()
                .map(GuardStream::withoutWildcards)
                .or(() -> subjects.stream().findFirst());
    }

    private static String withoutWildcards(String subject) {
        return Stream.of(subject.split("\\.", -1))
                .map(token -> Subjects.hasWildcard(token) ? UNUSED_TOKEN : token)
                .collect(Collectors.joining("."));
    }

    /** Returns the guard of an account in a cluster with so many voters. No message fits into it. */
    public static StreamSpec declare(AccountName account, SiteName site, int voters, Collection<String> subjects) {
        ObjectNode settings = JsonNodeFactory.instance
                .objectNode()
                .put("description", "Keeps the streams of this standby site closed. Managed by stretchc.")
                .put("max_bytes", 1)
                .put("discard", "new")
                .put("no_ack", true);
        subjects.forEach(settings.putArray("subjects")::add);
        return new StreamSpec(
                new StreamName(name(site)),
                account,
                Presence.PRESENT,
                ControlBucket.countReplicas(voters),
                null,
                new StreamSpec.Config(new DeclaredSettings(settings, Map.of())),
                List.of(),
                /* isMirrored= */ false,
                /* renamedFrom= */ null);
    }
}
