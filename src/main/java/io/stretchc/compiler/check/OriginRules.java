package io.stretchc.compiler.check;

import io.stretchc.language.diag.Path;
import io.stretchc.language.jetstream.DeclaredSettings;
import io.stretchc.language.jetstream.SettingConstraint;
import io.stretchc.language.jetstream.SettingTable;
import io.stretchc.language.jetstream.Subjects;
import io.stretchc.language.syntax.Diagnostics;
import io.stretchc.language.topology.ServerVersion;
import io.stretchc.language.topology.StreamSpec;
import io.stretchc.platform.text.Messages;
import io.stretchc.platform.text.StreamPath;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiPredicate;

/** Checks the mirror and the sources of a stream, by themselves and against the declared streams that they name. */
final class OriginRules {
    private static final String TRANSFORMS = "subject_transforms";
    private static final String FILTER = "filter_subject";
    private static final String MAX_MSG_SIZE = "max_msg_size";

    private final Map<String, StreamSpec> streamsByPath = new HashMap<>();
    private final ServerVersion version;
    private final Diagnostics diagnostics;

    OriginRules(List<StreamSpec> streams, ServerVersion version, Diagnostics diagnostics) {
        streams.forEach(stream -> streamsByPath.put(stream.qualifiedName(), stream));
        this.version = version;
        this.diagnostics = diagnostics;
    }

    void check(StreamSpec stream, Path path) {
        StreamSpec.Origin mirror = stream.config().mirror();
        if (mirror != null) {
            ApiSettingChecks checks = checksOf(mirror, path.child("mirror"));
            checkOrigin(stream, mirror, checks);
            checkOverlap(Subjects::overlap, checks);
        }
        path.child("sources").forEachItem(stream.config().sources(), (source, sourcePath) -> {
            ApiSettingChecks checks = checksOf(source, sourcePath);
            checkOrigin(stream, source, checks);
            checkOverlap(Subjects::covers, checks);
        });
        for (int index : findRepeated(stream.config().sources())) {
            checksOf(stream.config().sources().get(index), path.child("sources").at(index))
                    .asWarnings()
                    .reject(
                            "name",
                            "an earlier source copies the same messages",
                            "Remove one, or give them different filters.");
        }
    }

    /** Returns the indexes of the sources that nats-server cannot tell from an earlier one. */
    static List<Integer> findRepeated(List<StreamSpec.Origin> sources) {
        var selections = new HashSet<List<Object>>();
        var repeated = new ArrayList<Integer>();
        for (int i = 0; i < sources.size(); i++) {
            if (!selections.add(selectionOf(sources.get(i)))) {
                repeated.add(i);
            }
        }
        return repeated;
    }

    private ApiSettingChecks checksOf(StreamSpec.Origin origin, Path path) {
        return new ApiSettingChecks(
                "The mirror or source " + Messages.quote(origin.name()), origin.settings(), path, diagnostics);
    }

    /** Returns the values by which nats-server tells the sources of a stream apart. */
    private static List<Object> selectionOf(StreamSpec.Origin source) {
        DeclaredSettings settings = source.settings();
        return List.of(
                source.name(),
                settings.text("domain"),
                settings.get("external").path("api").asText(),
                settings.text(FILTER),
                settings.get(TRANSFORMS));
    }

    private void checkOrigin(StreamSpec stream, StreamSpec.Origin origin, ApiSettingChecks checks) {
        checks.checkConstraints(SettingConstraint.OF_ORIGINS);
        checks.asWarnings().checkTimes(SettingTable.ORIGIN);
        String filter = origin.settings().text(FILTER);
        if (!filter.isEmpty() && !Subjects.isValid(filter)) {
            checks.asWarnings().rejectSubject(FILTER, filter);
        }
        origin.settings().get(TRANSFORMS).forEach(transform -> checks.checkTransform(TRANSFORMS, transform, version));
        checkLiteralSubjects("external", List.of("api", "deliver"), checks);
        checkLiteralSubjects("consumer", List.of("deliver_subject"), checks);
        findDeclared(stream, origin).ifPresent(declared -> checkMessageSize(stream, declared, checks));
        if (formsCycle(stream, origin)) {
            checks.asWarnings()
                    .reject(
                            "name",
                            Messages.format("stream `%s` would copy its own messages", stream.qualifiedName()),
                            "Remove a mirror or source of the cycle.");
        }
    }

    private static void checkLiteralSubjects(String block, List<String> fields, ApiSettingChecks checks) {
        fields.stream()
                .map(field -> checks.settings().get(block).path(field).asText())
                .filter(Subjects::hasWildcard)
                .forEach(subject -> checks.reject(
                        block, Messages.format("`%s` has a wildcard", subject), "Use a literal subject."));
    }

    /** The transforms of a mirror must not overlap at all. Those of a source may, unless one covers another. */
    private static void checkOverlap(BiPredicate<String, String> conflicts, ApiSettingChecks checks) {
        List<String> filters = checks.settings().get(TRANSFORMS).findValuesAsText("src");
        Subjects.findPair(filters, conflicts)
                .ifPresent(pair -> checks.reject(
                        TRANSFORMS,
                        Messages.format("its transforms of %s overlap", pair),
                        "Let each subject match only one `src`."));
    }

    private static void checkMessageSize(StreamSpec stream, StreamSpec origin, ApiSettingChecks checks) {
        long limit = stream.config().settings().number(MAX_MSG_SIZE);
        if (limit > 0 && limit < origin.config().settings().number(MAX_MSG_SIZE)) {
            checks.asWarnings()
                    .reject(
                            "name",
                            Messages.format("it allows larger messages than stream `%s`", stream.qualifiedName()),
                            "Raise `max_msg_size` to that of the origin.");
        }
    }

    /** Returns whether a stream reaches itself through this origin and further unfiltered ones. */
    private boolean formsCycle(StreamSpec stream, StreamSpec.Origin origin) {
        var visited = new HashSet<String>();
        var pending = new ArrayDeque<StreamSpec>();
        followUnlessFiltered(stream, origin).ifPresent(pending::add);
        while (!pending.isEmpty()) {
            StreamSpec next = pending.remove();
            if (visited.add(next.qualifiedName())) {
                next.config()
                        .origins()
                        .forEach(further -> followUnlessFiltered(next, further).ifPresent(pending::add));
            }
        }
        return visited.contains(stream.qualifiedName());
    }

    /** nats-server allows a cycle through a source whose filter excludes the subjects of the sourcing stream. */
    private Optional<StreamSpec> followUnlessFiltered(StreamSpec stream, StreamSpec.Origin origin) {
        String filter = origin.settings().text(FILTER);
        boolean isFiltered = stream.config().mirror() == null
                && !filter.isEmpty()
                && stream.config().subjects().stream().noneMatch(subject -> Subjects.overlap(subject, filter));
        return isFiltered ? Optional.empty() : findDeclared(stream, origin);
    }

    private Optional<StreamSpec> findDeclared(StreamSpec stream, StreamSpec.Origin origin) {
        return origin.isLocal()
                ? Optional.ofNullable(
                        streamsByPath.get(StreamPath.of(stream.account().text(), origin.name())))
                : Optional.empty();
    }
}
