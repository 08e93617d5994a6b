package io.stretchc.compiler.resolve;

import io.stretchc.language.topology.Access;
import io.stretchc.language.topology.AccountName;
import io.stretchc.language.topology.AccountSpec;
import io.stretchc.language.topology.AllowDeny;
import io.stretchc.language.topology.ContextSpec;
import io.stretchc.language.topology.Permissions;
import io.stretchc.language.topology.Setting;
import io.stretchc.language.topology.UserSpec;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * An account that streams move out of, and that the topology removes, takes JetStream from, or leaves without users. Servers keep
 * it until the streams have moved, with a user for stretchc if it has no other. That user has the password of a user of the system
 * account, which the servers and {@code apply} know already.
 */
public record FormerAccount(AccountName name, Access access) {
    private static final String USER_PREFIX = "stretchc-move-";
    private static final AllowDeny ALL_SUBJECTS = new AllowDeny(List.of(), List.of());

    /** Returns the accounts with these former ones. Applying this again changes nothing. */
    static Access keepAll(List<String> names, Access access) {
        Access kept = access;
        for (String name : names) {
            kept = new FormerAccount(new AccountName(name), kept).keep();
        }
        return kept;
    }

    /** Returns whether the declared accounts do not suffice to move its streams. */
    public boolean mustBeKept() {
        return !keep().equals(access);
    }

    /** Returns whether anybody can log in to it while it is kept. */
    public boolean hasLogin() {
        return !asKept().users().isEmpty();
    }

    private Access keep() {
        AccountSpec kept = asKept();
        List<AccountSpec> accounts = findDeclared().isPresent()
                ? access.accounts().stream()
                        .map(account -> account.name().equals(name) ? kept : account)
                        .toList()
                : Stream.concat(access.accounts().stream(), Stream.of(kept)).toList();
        return new Access(accounts, access.hubs(), access.operator(), access.noAuthUser());
    }

    private AccountSpec asKept() {
        AccountSpec account = findDeclared().orElse(new AccountSpec(name, /* system= */ false, List.of()));
        return new AccountSpec(
                name,
                account.system(),
                account.jetstream().enabled() ? account.jetstream() : AccountSpec.JetStreamLimits.NONE,
                account.users().isEmpty() ? deriveUser().stream().toList() : account.users(),
                account.defaultPermissions(),
                account.exports(),
                account.imports(),
                account.mappings(),
                account.extra(),
                account.mirrorsAllStreams());
    }

    private Optional<AccountSpec> findDeclared() {
        return access.accounts().stream()
                .filter(account -> account.name().equals(name))
                .findFirst();
    }

    private Optional<UserSpec> deriveUser() {
        String user = USER_PREFIX + name.text().replace("$", "_");
        return access.accounts().stream()
                .filter(AccountSpec::system)
                .flatMap(account -> account.users().stream())
                .filter(admin -> admin.password() != null && admin.passwordVariable() != null)
                .findFirst()
                .map(admin -> new UserSpec(
                        user,
                        admin.password(),
                        /* nkey= */ null,
                        new Permissions(ALL_SUBJECTS, ALL_SUBJECTS, /* allowResponses= */ false),
                        admin.context() == null
                                ? null
                                : new ContextSpec(user, admin.passwordVariable(), null, null, null, null, null),
                        Setting.Block.EMPTY));
    }
}
