package io.stretchc.compiler.check;

import static java.util.stream.Collectors.groupingBy;

import io.stretchc.compiler.check.SharedSubjects.Export;
import io.stretchc.compiler.check.SharedSubjects.Import;
import io.stretchc.compiler.check.SharedSubjects.Kind;
import io.stretchc.compiler.resolve.ClusterModel;
import io.stretchc.compiler.resolve.ResolvedTopology;
import io.stretchc.language.diag.Code;
import io.stretchc.language.diag.Path;
import io.stretchc.language.jetstream.Subjects;
import io.stretchc.language.syntax.Diagnostics;
import io.stretchc.language.syntax.Diagnostics.Link;
import io.stretchc.language.topology.ServerVersion;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Checks the imports of accounts against their exports. A server does not start with an invalid one (2.9 to 2.15). */
record ImportRules(Map<String, SharedSubjects> accounts, ServerVersion version, Diagnostics diagnostics) {
    static void check(ResolvedTopology topology, Diagnostics diagnostics) {
        ServerVersion version = topology.backbone().version();
        for (ClusterModel cluster : topology.clusters()) {
            Path path = cluster.settingsPath().child("accounts");
            if (version != null
                    && cluster.access().operator() == null
                    && !topology.doubts().hasErrorWithin(path)) {
                var accounts = new LinkedHashMap<String, SharedSubjects>();
                path.forEachItem(
                        cluster.access().accounts(),
                        (account, at) -> accounts.putIfAbsent(account.name().text(), SharedSubjects.of(account, at)));
                accounts.values().forEach(new ImportRules(accounts, version, diagnostics)::checkAccount);
                ImportCycles.check(accounts, version, diagnostics);
            }
        }
    }

    private void checkAccount(SharedSubjects importer) {
        importer.exports().forEach(this::checkExport);
        var firstImports = new HashMap<List<Object>, Import>();
        for (Import entry : importer.imports()) {
            checkDeclared(entry.account(), entry.path());
            SharedSubjects exporter = accounts.get(entry.account());
            if (exporter == null || !entry.hasKnownSubjects()) {
                continue;
            }
            checkExported(entry, importer, exporter);
            checkLocalSubject(entry);
            String identity = entry.kind() == Kind.STREAM ? entry.subject() : entry.localSubject();
            Import first = firstImports.putIfAbsent(List.of(entry.kind(), entry.account(), identity), entry);
            if (first != null) {
                diagnostics.add(
                        Code.AC104,
                        entry.path(),
                        new Link(first.path(), "first import"),
                        """
                        nats-server will not start: account `%s` imports the %s `%s` from `%s` twice.

                        Remove one of the two imports.""",
                        importer.account(),
                        entry.kind().key(),
                        identity,
                        entry.account());
            }
        }
    }

    private void checkExport(Export export) {
        export.accounts().forEach(name -> checkDeclared(name, export.path()));
        if (export.accountToken() > 0 && !hasTokenAt(export.subject(), export.accountToken(), "*")) {
            diagnostics.add(Code.AC104, export.path(), """
                    nats-server will not start: token %s of the exported subject `%s` is not `*`.

                    Set `account_token_position` to the position of a `*`.""", export.accountToken(), export.subject());
        }
    }

    /** Positions start at 1. */
    private static boolean hasTokenAt(String subject, int position, String token) {
        String[] tokens = subject.split("\\.", -1);
        return position <= tokens.length && tokens[position - 1].equals(token);
    }

    /** {@link ReferenceRules} checks the names outside {@code extra}. */
    private void checkDeclared(String account, Path path) {
        if (!accounts.containsKey(account) && path.segments().contains("extra")) {
            diagnostics.add(Code.TP105, path, """
                    Unknown account `%s`.

                    Declare it, or remove the reference.""", account);
        }
    }

    private void checkExported(Import entry, SharedSubjects importer, SharedSubjects exporter) {
        if (exporter.hasUnknownExports()) {
            return;
        }
        List<Export> covering = findCoveringExports(entry, exporter);
        if (covering.isEmpty()) {
            diagnostics.add(
                    Code.AC104,
                    entry.path(),
                    """
                    nats-server will not start: account `%s` imports the %s `%s`, which `%s` does not export.

                    Add it to the `exports` of `%s`, or remove the import.""",
                    importer.account(),
                    entry.kind().key(),
                    entry.subject(),
                    entry.account(),
                    entry.account());
        } else if (covering.stream().collect(groupingBy(Export::subject)).values().stream()
                .noneMatch(exports -> admits(exports, importer.account(), entry.subject()))) {
            diagnostics.add(
                    Code.AC104,
                    entry.path(),
                    new Link(covering.get(0).path(), "export"),
                    """
                    nats-server will not start: account `%s` does not export the %s `%s` to `%s`.

                    Allow that account in the export, or remove the import.""",
                    entry.account(),
                    entry.kind().key(),
                    entry.subject(),
                    importer.account());
        }
    }

    /** An export of exactly the imported subject hides those with wildcards. */
    private static List<Export> findCoveringExports(Import entry, SharedSubjects exporter) {
        List<Export> exact = exporter.exports().stream()
                .filter(export ->
                        export.kind() == entry.kind() && export.subject().equals(entry.subject()))
                .toList();
        if (!exact.isEmpty()) {
            return exact;
        }
        return exporter.exports().stream()
                .filter(export -> export.kind() == entry.kind() && Subjects.covers(export.subject(), entry.subject()))
                .toList();
    }

    /** nats-server merges the exports of one subject, which is public only if none of them names an account. */
    private static boolean admits(List<Export> exports, String importer, String subject) {
        int accountToken = exports.get(exports.size() - 1).accountToken();
        if (accountToken > 0) {
            return hasTokenAt(subject, accountToken, importer);
        }
        return exports.stream().allMatch(export -> export.accounts().isEmpty())
                || exports.stream().anyMatch(export -> export.accounts().contains(importer));
    }

    private void checkLocalSubject(Import entry) {
        if (Subjects.hasWildcard(entry.subject()) && Subjects.isValid(entry.localSubject())) {
            SubjectTransform.ofImport(entry.subject(), entry.localSubject())
                    .findImportError(version)
                    .ifPresent(error -> diagnostics.add(
                            Code.AC104, entry.path(), """
                            nats-server will not start: `%s` cannot be imported as `%s`: %s.

                            Give both subjects the same wildcards.""", entry.subject(), entry.localSubject(), error));
        }
    }
}
