package io.stretchc.compiler.check;

import io.stretchc.compiler.check.SharedSubjects.Import;
import io.stretchc.language.diag.Code;
import io.stretchc.language.jetstream.Subjects;
import io.stretchc.language.syntax.Diagnostics;
import io.stretchc.language.syntax.Diagnostics.Link;
import io.stretchc.language.topology.ServerVersion;
import io.stretchc.release.ServerFact;
import java.util.ArrayDeque;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Finds imports that lead back to the importing account. A server does not start with such a cycle (2.9 to 2.15). With
 * more than two accounts, a cycle that renames the subject is not reported: whether the server rejects it depends on
 * the order in which it adds the imports.
 */
record ImportCycles(Map<String, SharedSubjects> accounts, ServerVersion version, Diagnostics diagnostics) {
    static void check(Map<String, SharedSubjects> accounts, ServerVersion version, Diagnostics diagnostics) {
        accounts.keySet().forEach(new ImportCycles(accounts, version, diagnostics)::checkAccount);
    }

    private void checkAccount(String importer) {
        for (Import entry : importsOf(importer)) {
            if (!entry.hasKnownSubjects()) {
                continue;
            }
            Optional<Import> opposite = findOppositeImport(entry, importer);
            if (opposite.isEmpty()) {
                findLastImportOfCycle(entry, importer).ifPresent(last -> reportCycle(entry, importer, last));
            } else if (importer.compareTo(entry.account()) > 0) { // Only one of the two accounts reports them.
                reportPair(entry, importer, opposite.get());
            }
        }
    }

    /** Returns the imports from other accounts, since an account may import from itself. */
    private List<Import> importsOf(String account) {
        SharedSubjects subjects = accounts.get(account);
        if (subjects == null) {
            return List.of();
        }
        return subjects.imports().stream()
                .filter(entry -> !entry.account().equals(account))
                .toList();
    }

    private Optional<Import> findOppositeImport(Import entry, String importer) {
        return importsOf(entry.account()).stream()
                .filter(other -> other.kind() == entry.kind() && other.account().equals(importer))
                .filter(other -> feeds(entry, other) && feeds(other, entry))
                .filter(other -> isDetected(entry) && isDetected(other))
                .findFirst();
    }

    private boolean isDetected(Import entry) {
        return entry.kind() != SharedSubjects.Kind.STREAM
                || keepsSubject(entry)
                || ServerFact.RENAMED_STREAM_CYCLES_REFUSED.isTrueFor(version);
    }

    private static boolean feeds(Import first, Import second) {
        return Subjects.covers(first.localSubject(), second.subject())
                || Subjects.covers(second.subject(), first.localSubject());
    }

    /** Follows the subject from account to account, and returns the import that takes it from the importer again. */
    private Optional<Import> findLastImportOfCycle(Import entry, String importer) {
        var visited = new HashSet<>(Set.of(entry.account()));
        var pending = new ArrayDeque<>(visited);
        while (!pending.isEmpty()) {
            for (Import next : importsOf(pending.remove())) {
                if (!passesOn(next, entry)) {
                    continue;
                }
                if (next.account().equals(importer)) {
                    return Optional.of(next);
                }
                if (visited.add(next.account())) {
                    pending.add(next.account());
                }
            }
        }
        return Optional.empty();
    }

    private static boolean passesOn(Import next, Import entry) {
        return next.kind() == entry.kind()
                && keepsSubject(entry)
                && keepsSubject(next)
                && Subjects.covers(next.subject(), entry.subject());
    }

    private static boolean keepsSubject(Import entry) {
        return entry.subject().equals(entry.localSubject());
    }

    private void reportPair(Import entry, String importer, Import opposite) {
        diagnostics.add(
                Code.AC104,
                entry.path(),
                new Link(opposite.path(), "other import"),
                """
                nats-server will not start: accounts `%s` and `%s` import `%s` from each other.

                Remove one of the two imports, or give it another subject with `to`.""",
                importer,
                entry.account(),
                entry.subject());
    }

    private void reportCycle(Import entry, String importer, Import last) {
        diagnostics.add(
                Code.AC104,
                entry.path(),
                new Link(last.path(), "last import of the cycle"),
                """
                nats-server will not start: account `%s` imports `%s` from `%s`, and further imports lead back to `%s`.

                Remove one import of the cycle.""",
                importer,
                entry.subject(),
                entry.account(),
                importer);
    }
}
