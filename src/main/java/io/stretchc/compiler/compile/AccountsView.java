package io.stretchc.compiler.compile;

import io.stretchc.language.topology.Access;
import io.stretchc.language.topology.AccountSpec;
import io.stretchc.language.topology.AccountSpec.Mapping;
import io.stretchc.language.topology.AllowDeny;
import io.stretchc.language.topology.Password;
import io.stretchc.language.topology.Permissions;
import io.stretchc.language.topology.Setting;
import io.stretchc.language.topology.UserSpec;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Builds the values for the template {@code accounts.conf.j2}. They are already in configuration syntax, with strings
 * quoted. An absent value is the empty string, which the template treats as false.
 */
final class AccountsView {
    private static final int FULL_WEIGHT = 100;
    private static final String ABSENT = "";

    private AccountsView() {}

    static Map<String, Object> of(Access access) {
        var accounts = new ArrayList<Object>();
        var global = new ArrayList<Object>();
        for (AccountSpec account : access.accounts()) {
            if (account.isGlobal()) {
                global.add(globalAccountValues(account));
            } else {
                accounts.add(accountValues(account));
            }
        }
        return Map.of(
                "operator", operatorLines(access.operator()),
                "no_auth_user", quote(access.noAuthUser()),
                "system_account", quote(access.systemAccountName().orElse(null)),
                "accounts", accounts,
                "global", global);
    }

    private static List<String> operatorLines(Access.@Nullable Operator operator) {
        if (operator == null) {
            return List.of();
        }
        return operator.include() == null
                ? ExtraWriter.sharedLines(operator.extra())
                : List.of("include " + ConfText.quotedName(operator.include()));
    }

    private static Map<String, Object> accountValues(AccountSpec account) {
        // An extra `jetstream` block is merged into the generated one by jetStreamLines.
        List<Setting.Entry> otherExtra = account.extra().entries().stream()
                .filter(entry -> !(entry.name().equals("jetstream") && entry.value() instanceof Setting.Block))
                .toList();
        var settings = new ArrayList<>(mappingLines(account.mappings()));
        settings.addAll(ExtraWriter.sharedLines(new Setting.Block(otherExtra)));
        return Map.of(
                "name", ConfText.quotedName(account.name().text()),
                "jetstream", account.jetstream().enabled() && !account.system(),
                "limits", jetStreamLines(account),
                "users", account.users().stream().map(AccountsView::userValues).toList(),
                "default_permissions", permissionValues(account.defaultPermissions()),
                "exports",
                        account.exports().stream()
                                .map(AccountsView::exportValues)
                                .toList(),
                "imports",
                        account.imports().stream()
                                .map(AccountsView::importValues)
                                .toList(),
                "settings", settings);
    }

    /** The users and mappings of the global account are written at the top level. */
    private static Map<String, Object> globalAccountValues(AccountSpec account) {
        Password token = account.users().stream()
                .filter(UserSpec::isToken)
                .findFirst()
                .map(UserSpec::password)
                .orElse(null);
        return Map.of(
                "authorization",
                        !account.users().isEmpty() || !account.extra().entries().isEmpty(),
                "token", secretLine("token", token),
                "users", account.users().stream().map(AccountsView::userValues).toList(),
                "default_permissions", permissionValues(account.defaultPermissions()),
                "extra", ExtraWriter.sharedLines(account.extra()),
                "mappings", mappingLines(account.mappings()));
    }

    /** nats-server takes mappings by subject. A single unconditional destination is written as a plain string. */
    private static List<String> mappingLines(List<Mapping> mappings) {
        if (mappings.isEmpty()) {
            return List.of();
        }
        var bySubject = mappings.stream()
                .collect(Collectors.groupingBy(Mapping::subject, LinkedHashMap::new, Collectors.toList()));
        var entries = new ArrayList<Setting.Entry>();
        bySubject.forEach((subject, destinations) -> {
            Mapping first = destinations.get(0);
            boolean unconditional =
                    destinations.size() == 1 && first.weight() == FULL_WEIGHT && first.cluster() == null;
            Setting value = unconditional
                    ? new Setting.Text(first.to())
                    : new Setting.Sequence(destinations.stream()
                            .map(AccountsView::weightedDestination)
                            .toList());
            entries.add(new Setting.Entry(subject, value));
        });
        var block = new Setting.Entry("mappings", new Setting.Block(entries));
        return ExtraWriter.sharedLines(new Setting.Block(List.of(block)));
    }

    private static Setting weightedDestination(Mapping mapping) {
        var entries = new ArrayList<Setting.Entry>();
        entries.add(new Setting.Entry("destination", new Setting.Text(mapping.to())));
        entries.add(new Setting.Entry("weight", new Setting.Literal(Integer.toString(mapping.weight()))));
        if (mapping.cluster() != null) {
            entries.add(new Setting.Entry("cluster", new Setting.Text(mapping.cluster())));
        }
        return new Setting.Block(entries);
    }

    /** Returns the lines inside the {@code jetstream} block of an account; none if it has no limits. */
    private static List<String> jetStreamLines(AccountSpec account) {
        AccountSpec.JetStreamLimits limits = account.jetstream();
        var lines = new ArrayList<String>();
        if (limits.maxMemory() != null) {
            lines.add("max_memory: " + limits.maxMemory().count());
        }
        if (limits.maxFile() != null) {
            lines.add("max_file: " + limits.maxFile().count());
        }
        if (limits.maxStreams() != null) {
            lines.add("max_streams: " + limits.maxStreams());
        }
        if (limits.maxConsumers() != null) {
            lines.add("max_consumers: " + limits.maxConsumers());
        }
        lines.addAll(ExtraWriter.sharedLines(account.extra().block("jetstream")));
        return lines;
    }

    private static Map<String, Object> userValues(UserSpec user) {
        return Map.of(
                "identity", user.isIdentifiedByVariable() ? ABSENT : identityLine(user),
                "password", secretLine("password", user.password()),
                "permissions", permissionValues(user.permissions()),
                "extra", ExtraWriter.sharedLines(user.extra()));
    }

    private static String identityLine(UserSpec user) {
        return user.nkey() != null ? "nkey: " + quote(user.nkey()) : "user: " + quote(user.user());
    }

    /** Returns the line that sets a secret, or that includes the file which sets it. */
    private static String secretLine(String setting, @Nullable Password secret) {
        if (secret instanceof Password.IncludedFile file) {
            return "include " + ConfText.quotedName(file.path());
        }
        if (secret instanceof Password.Environment environment) {
            return setting + ": $" + environment.variable();
        }
        if (secret instanceof Password.Bcrypt bcrypt) {
            return setting + ": " + quote(bcrypt.hash());
        }
        return ABSENT;
    }

    /** Empty permissions are still written, because they override the default permissions of the account. */
    private static Object permissionValues(@Nullable Permissions permissions) {
        if (permissions == null) {
            return ABSENT;
        }
        return Map.of(
                "publish", subjectValues(permissions.publish()),
                "subscribe", subjectValues(permissions.subscribe()),
                "allow_responses", permissions.allowResponses());
    }

    private static Map<String, String> subjectValues(AllowDeny subjects) {
        return Map.of("allow", quoteAll(subjects.allow()), "deny", quoteAll(subjects.deny()));
    }

    private static Map<String, String> exportValues(AccountSpec.Export export) {
        return Map.of(
                "stream",
                quote(export.stream()),
                "service",
                quote(export.service()),
                "accounts",
                quoteAll(export.accounts()));
    }

    private static Map<String, String> importValues(AccountSpec.Import imported) {
        return Map.of(
                "stream",
                quote(imported.stream()),
                "service",
                quote(imported.service()),
                "account",
                quote(imported.account()),
                "to",
                quote(imported.to()));
    }

    private static String quote(@Nullable String value) {
        return value == null || value.isEmpty() ? ABSENT : ConfText.quoted(value);
    }

    private static String quoteAll(List<String> values) {
        return values.isEmpty() ? ABSENT : ConfText.quoted(values);
    }
}
