package io.stretchc.compiler.check;

import io.stretchc.compiler.resolve.ResolvedTopology;
import io.stretchc.language.diag.Code;
import io.stretchc.language.diag.Path;
import io.stretchc.language.jetstream.SubjectTrie;
import io.stretchc.language.jetstream.Subjects;
import io.stretchc.language.syntax.Diagnostics;
import io.stretchc.language.syntax.Diagnostics.Link;
import io.stretchc.language.topology.AccountName;
import io.stretchc.language.topology.StreamSpec;
import io.stretchc.release.KnownVersions;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Stream;

/** Checks that subjects are well formed, and that no two streams of an account have overlapping subjects. */
final class SubjectRules implements Rule {
    @Override
    public void check(ResolvedTopology topology, Diagnostics diagnostics) {
        checkSyntax(diagnostics);

        Map<AccountName, SubjectTrie<Path>> claimed = new HashMap<>();
        topology.source().streamsByPath().forEach((path, stream) -> {
            var trie = claimed.computeIfAbsent(stream.account(), a -> new SubjectTrie<>());
            if (stream.config().subjects().isEmpty()
                    && stream.config().origins().isEmpty()) {
                claimSubject(stream, stream.name().text(), path.child("name"), trie, diagnostics);
            }
            path.child("subjects").forEachItem(stream.config().subjects(), (subject, subjectPath) -> {
                if (Subjects.isValid(subject)) {
                    checkServerSubjects(stream, subject, subjectPath, diagnostics);
                    claimSubject(stream, subject, subjectPath, trie, diagnostics);
                }
            });
        });
    }

    /**
     * Reports subjects that nats-server allows only for streams with {@code no_ack} or with one replica. Older
     * versions accept some of them, but such a stream would block the next upgrade.
     */
    private static void checkServerSubjects(StreamSpec stream, String subject, Path path, Diagnostics diagnostics) {
        if (!stream.config().settings().isSet("no_ack")
                && new VersionedRules(KnownVersions.newest()).reservesSubject(subject)) {
            diagnostics.add(
                    Code.ST102,
                    path,
                    """
                    Subject `%s` of stream `%s` overlaps reserved subjects, such as %s.

                    Narrow the subject, or set `no_ack: true`. Without it, `$JS.EVENT.>` and `$SYS.ACCOUNT.>` are
                    the only reserved subjects that a stream can store.""",
                    subject,
                    stream.qualifiedName(),
                    subject.startsWith("$SYS") ? "`$SYS.>`" : "`$JS.>`");
        } else if (subject.equals(">") && stream.replicas() != 1) {
            diagnostics.add(Code.ST102, path, """
                    Stream `%s` cannot have %s replicas: nats-server allows only one for the subject `>`.

                    Narrow the subject, or set `replicas: 1`.""", stream.qualifiedName(), stream.replicas());
        }
    }

    private static void claimSubject(
            StreamSpec stream, String subject, Path path, SubjectTrie<Path> claimed, Diagnostics diagnostics) {
        Path other = claimed.findOverlap(subject);
        if (other != null) {
            diagnostics.add(
                    Code.ST103, path, new Link(other, "overlapping subject"), """
                    Subject `%s` of stream `%s` overlaps another stream subject in the same account.

                    Use distinct subjects, or copy the messages with `sources`.""", subject, stream.qualifiedName());
            return;
        }
        claimed.add(subject, path);
    }

    /**
     * Checks the syntax of all subjects. nats-server rejects a stream with an invalid subject, and does not start with
     * one in permissions, exports or imports (2.9 to 2.15).
     */
    private static void checkSyntax(Diagnostics diagnostics) {
        diagnostics.document().visitScalars((key, path, text) -> {
            switch (key) {
                case "allow", "deny" -> {
                    if (path.segments().contains("subscribe")) {
                        checkSubscription(text, path, diagnostics);
                    } else {
                        checkSubject(text, path, diagnostics);
                    }
                }
                case "stream", "service", "subjects" -> checkSubject(text, path, diagnostics);
                case "filter_subject", "filter_subjects", "deliver_subject" -> {
                    // OriginRules checks the filter of a mirror or source.
                    if (!key.equals("filter_subject") || path.segments().contains("consumers")) {
                        checkSubject(text, path, diagnostics);
                    }
                }
                case "to" -> {
                    if (path.segments().contains("imports")) {
                        checkSubject(text, path, diagnostics);
                    }
                }
                default -> {}
            }
        });
    }

    private static void checkSubject(String subject, Path path, Diagnostics diagnostics) {
        if (!Subjects.isValid(subject)) {
            reportInvalid(subject, "", path, diagnostics);
        }
    }

    /** A subscribe permission may name a queue group after the subject, as in {@code "jobs.* workers"}. */
    private static void checkSubscription(String subscription, Path path, Diagnostics diagnostics) {
        String[] parts = subscription.split(" ", -1);
        if (parts.length > 2 || !Stream.of(parts).allMatch(Subjects::isValid)) {
            reportInvalid(subscription, " A queue group may follow after one space.", path, diagnostics);
        }
    }

    private static void reportInvalid(String subject, String hint, Path path, Diagnostics diagnostics) {
        diagnostics.add(Code.ST102, path, """
    The subject `%s` is not valid.

    Separate tokens with dots, without spaces. `*` must be a complete token, and `>` the last one.%s""", subject, hint);
    }
}
