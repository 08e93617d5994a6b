package io.stretchc.compiler.check;

import io.stretchc.compiler.check.SharedSubjects.Kind;
import io.stretchc.language.diag.Path;
import io.stretchc.language.jetstream.Subjects;
import io.stretchc.language.topology.AccountSpec;
import io.stretchc.language.topology.Setting;
import io.stretchc.release.KnownSettings;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Follows subjects through the imports of a cluster's accounts. */
final class ImportGraph {
    /** Ends the search in a cycle of imports that makes a subject longer each time. */
    private static final int MAX_ADDRESSES = 1_000;

    /** A subject in an account. A {@code *} stands for a token that is not known in advance. */
    record Address(String account, String subject) {
        boolean matches(Address other) {
            return account.equals(other.account) && Subjects.overlap(subject, other.subject);
        }
    }

    private final Map<String, SharedSubjects> sharedByAccount = new HashMap<>();
    private final Map<String, List<String>> mappedByAccount = new HashMap<>();

    ImportGraph(List<AccountSpec> accounts) {
        for (AccountSpec account : accounts) {
            Setting.Block extraMappings =
                    KnownSettings.withCanonicalNames("account", account.extra()).block("mappings");
            sharedByAccount.put(account.name().text(), SharedSubjects.of(account, Path.ROOT));
            mappedByAccount.put(
                    account.name().text(),
                    Stream.concat(
                                    account.mappings().stream().map(AccountSpec.Mapping::subject),
                                    extraMappings.entries().stream().map(Setting.Entry::name))
                            .toList());
        }
    }

    /** Returns an address, followed by those from which it is imported, directly or through other accounts. */
    List<Address> follow(Kind kind, Address start) {
        var reached = new LinkedHashSet<>(List.of(start));
        var pending = new ArrayDeque<>(reached);
        while (!pending.isEmpty() && reached.size() < MAX_ADDRESSES) {
            Address address = pending.remove();
            for (SharedSubjects.Import entry : importsOf(kind, address.account())) {
                SubjectTransform.ofImport(entry.subject(), entry.localSubject())
                        .reverse(address.subject())
                        .map(subject -> new Address(entry.account(), subject))
                        .filter(reached::add)
                        .ifPresent(pending::add);
            }
        }
        return List.copyOf(reached);
    }

    /** Returns whether one account imports a subject from another under the same name, or may do so. */
    boolean mayImport(Kind kind, String importer, Address exported) {
        return isUncertain(exported)
                || follow(kind, new Address(importer, exported.subject())).stream()
                        .anyMatch(address -> address.matches(exported) || isUncertain(address));
    }

    /** Returns whether a mapping, or an import that the topology does not show, may apply to an address. */
    boolean isUncertain(Address address) {
        SharedSubjects shared = sharedByAccount.get(address.account());
        return shared == null
                || shared.hasUnknownImports()
                || mappedByAccount.getOrDefault(address.account(), List.of()).stream()
                        .anyMatch(mapped -> Subjects.overlap(mapped, address.subject()));
    }

    private List<SharedSubjects.Import> importsOf(Kind kind, String account) {
        return Stream.ofNullable(sharedByAccount.get(account))
                .flatMap(shared -> shared.imports().stream())
                .filter(entry -> entry.kind() == kind)
                .toList();
    }
}
