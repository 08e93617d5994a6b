package io.stretchc.compiler.check;

import com.fasterxml.jackson.databind.JsonNode;
import io.stretchc.language.diag.Code;
import io.stretchc.language.diag.Path;
import io.stretchc.language.jetstream.Subjects;
import io.stretchc.language.syntax.Diagnostics;
import io.stretchc.language.topology.ServerVersion;
import io.stretchc.language.topology.StreamSpec;
import io.stretchc.platform.text.Messages;
import io.stretchc.release.ServerFact;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * Checks that clients can read a bucket that copies another one.
 *
 * @param findBesideOrigin finds a declared stream in the account of the origin, by its name
 */
record BucketCopyRules(
        StreamSpec stream,
        StreamSpec.Origin origin,
        Function<String, Optional<StreamSpec>> findBesideOrigin,
        Path path,
        Diagnostics diagnostics) {
    private static final String KEY_VALUE = "KV_";

    void check(ServerVersion version) {
        if (stream.name().bucketSubjects().isEmpty()) {
            return;
        }
        String name = stream.name().text();
        String kind = name.substring(0, name.indexOf('_') + 1);
        if (kind.equals(KEY_VALUE) && stream.config().settings().number("max_msgs_per_subject") < 1) {
            diagnostics.add(Code.ST106, path, """
                    Clients cannot open stream `%s` as a bucket: it has no `max_msgs_per_subject`.

                    Declare it with `%s` instead of `name`, and with the `history` of its origin.""", stream.qualifiedName(), "kv: " + name.substring(kind.length()));
        }
        if (!origin.name().startsWith(kind)) {
            checkOriginName(kind + origin.name());
        } else if (ServerFact.STREAM_SETTINGS_OF_2_10.isTrueFor(version)) {
            checkSubjects();
        }
    }

    /** Clients add the prefix to the name of an origin, and a topology does not. */
    private void checkOriginName(String bucketStream) {
        if (findBesideOrigin.apply(origin.name()).isEmpty()
                && findBesideOrigin.apply(bucketStream).isPresent()) {
            diagnostics.add(Code.ST106, path, """
                    Bucket `%s` will copy nothing: `%s` is the name of a bucket, not of its stream.

                    Use `%s`.""", stream.qualifiedName(), origin.name(), "name: " + bucketStream);
        }
    }

    /** Clients read the subjects of the bucket that they open, except in a key-value mirror of an external origin. */
    private void checkSubjects() {
        boolean isKeyValueMirror =
                stream.config().mirror() != null && origin.name().startsWith(KEY_VALUE);
        String own = allSubjectsOf(stream.name().text());
        String original = allSubjectsOf(origin.name());
        List<String> stored = storedSubjects(original);
        boolean keepsSubjects = stored.stream().anyMatch(subject -> Subjects.overlap(subject, original));
        if (isKeyValueMirror && !origin.isLocal()) {
            if (!keepsSubjects) {
                diagnostics.add(Code.ST106, path, """
                        Clients of bucket `%s` will not find its keys: in a mirror of another account or domain, they read the subjects of the origin, `%s`.

                        Remove the subject transform.""", stream.qualifiedName(), original);
            }
            return;
        }
        boolean isReadThroughOrigin =
                isKeyValueMirror && keepsSubjects && stream.config().settings().isSet("mirror_direct");
        if (!isReadThroughOrigin && stored.stream().noneMatch(subject -> Subjects.overlap(subject, own))) {
            diagnostics.add(
                    Code.ST106,
                    path,
                    """
                    Clients of bucket `%s` will not find the entries that it copies from `%s`: their subjects are not below `%s`.

                    Set `subject_transforms: [{ src: "%s", dest: "%s" }]` here.%s""",
                    stream.qualifiedName(),
                    origin.name(),
                    own,
                    Messages.sanitize(original),
                    Messages.sanitize(own),
                    isKeyValueMirror
                            ? " If it only serves reads of its origin, set `mirror_direct: true` on the bucket instead."
                            : "");
        }
    }

    /** Returns the subjects under which copied messages may be stored. A computed token may be any. */
    private List<String> storedSubjects(String original) {
        var subjects = new ArrayList<String>();
        for (JsonNode transform : origin.settings().get("subject_transforms")) {
            String destination = transform.path("dest").asText();
            subjects.add(destination.isEmpty() ? original : destination);
        }
        if (subjects.isEmpty()) {
            subjects.add(original);
        }
        subjects.addAll(stream.config().settings().get("subject_transform").findValuesAsText("dest"));
        return subjects.stream().map(SubjectTransform::patternOf).toList();
    }

    private static String allSubjectsOf(String bucketStream) {
        return (bucketStream.startsWith(KEY_VALUE) ? "$KV." : "$O.")
                + bucketStream.substring(bucketStream.indexOf('_') + 1) + ".>";
    }
}
