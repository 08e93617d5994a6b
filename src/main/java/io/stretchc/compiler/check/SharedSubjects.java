package io.stretchc.compiler.check;

import io.stretchc.language.diag.Path;
import io.stretchc.language.jetstream.Subjects;
import io.stretchc.language.topology.AccountSpec;
import io.stretchc.language.topology.Setting;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The exports and imports of an account, whether the topology declares them with its keys or in {@code extra}. Malformed
 * entries, which other rules report, are left out.
 *
 * @param hasUnknownExports whether a variable, a placeholder, an included file or a malformed entry may hide exports
 * @param hasUnknownImports the same for imports
 */
record SharedSubjects(
        String account,
        List<Export> exports,
        List<Import> imports,
        boolean hasUnknownExports,
        boolean hasUnknownImports) {
    enum Kind {
        STREAM,
        SERVICE;

        String key() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /**
     * An exported subject.
     *
     * @param accounts the accounts that may import it; empty for all
     * @param accountToken the position, from 1, of the token that must be the name of the importer; 0 for none
     */
    record Export(Kind kind, String subject, List<String> accounts, int accountToken, Path path) {}

    /**
     * An imported subject.
     *
     * @param account the account that exports it
     * @param localSubject the subject in the importing account
     */
    record Import(Kind kind, String account, String subject, String localSubject, Path path) {
        /** From 2.15, nats-server replaces placeholders such as {{account-hash()}} before it compares subjects. */
        boolean hasKnownSubjects() {
            return Subjects.isValid(subject)
                    && !subject.contains("{{")
                    && !localSubject.matches("(?i).*\\{\\{ *account-.*");
        }
    }

    static SharedSubjects of(AccountSpec account, Path path) {
        var exports = new ArrayList<Export>();
        var imports = new ArrayList<Import>();
        path.child("exports").forEachItem(account.exports(), (entry, at) -> {
            for (Kind kind : Kind.values()) {
                subjectOf(kind, entry.stream(), entry.service())
                        .ifPresent(subject -> exports.add(new Export(kind, subject, entry.accounts(), 0, at)));
            }
        });
        path.child("imports").forEachItem(account.imports(), (entry, at) -> {
            for (Kind kind : Kind.values()) {
                subjectOf(kind, entry.stream(), entry.service())
                        .ifPresent(subject -> imports.add(new Import(
                                kind, entry.account(), subject, entry.to().isEmpty() ? subject : entry.to(), at)));
            }
        });
        Setting.Block extra = account.extra();
        Path extraPath = path.child("extra");
        extraPath
                .child("exports")
                .forEachItem(
                        extra.list("exports"),
                        (entry, at) -> readExport(entry, at).ifPresent(exports::add));
        extraPath
                .child("imports")
                .forEachItem(
                        extra.list("imports"),
                        (entry, at) -> readImport(entry, at).ifPresent(imports::add));
        int writtenExports = account.exports().size() + extra.list("exports").size();
        boolean hasUnknownExports = exports.size() != writtenExports
                || exports.stream().anyMatch(export -> export.subject().contains("{{"))
                || extra.get("include") != null;
        boolean hasUnknownImports = imports.size()
                        != account.imports().size() + extra.list("imports").size()
                || !imports.stream().allMatch(Import::hasKnownSubjects)
                || extra.get("include") != null;
        return new SharedSubjects(account.name().text(), exports, imports, hasUnknownExports, hasUnknownImports);
    }

    private static Optional<String> subjectOf(Kind kind, @Nullable String stream, @Nullable String service) {
        if (stream != null && service != null) {
            return Optional.empty();
        }
        return Optional.ofNullable(kind == Kind.STREAM ? stream : service);
    }

    private static Optional<Export> readExport(Setting entry, Path path) {
        if (!(entry instanceof Setting.Block block)
                || block.texts("accounts").size() != block.list("accounts").size()) {
            return Optional.empty();
        }
        Kind kind = kindOf(block);
        int accountToken = block.get("account_token_position") instanceof Setting.Literal position
                        && position.value().matches("\\d{1,9}")
                ? Integer.parseInt(position.value())
                : 0;
        return block.text(kind.key())
                .map(subject -> new Export(kind, subject, block.texts("accounts"), accountToken, path));
    }

    private static Optional<Import> readImport(Setting entry, Path path) {
        if (!(entry instanceof Setting.Block block) || block.get("to") instanceof Setting.Variable) {
            return Optional.empty();
        }
        Kind kind = kindOf(block);
        Setting.Block origin = block.block(kind.key());
        Optional<String> account = origin.text("account");
        Optional<String> subject = origin.text("subject");
        if (account.isEmpty() || subject.isEmpty()) {
            return Optional.empty();
        }
        String prefix = block.text("prefix")
                .filter(text -> kind == Kind.STREAM && !text.isEmpty())
                .map(text -> text.endsWith(".") ? text : text + ".")
                .orElse("");
        String localSubject = block.text("to").filter(to -> !to.isEmpty()).orElse(prefix + subject.get());
        return Optional.of(new Import(kind, account.get(), subject.get(), localSubject, path));
    }

    private static Kind kindOf(Setting.Block entry) {
        return entry.get("stream") == null ? Kind.SERVICE : Kind.STREAM;
    }
}
