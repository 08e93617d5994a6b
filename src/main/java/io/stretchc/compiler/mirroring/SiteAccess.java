package io.stretchc.compiler.mirroring;

import io.stretchc.compiler.resolve.LinkCredentials;
import io.stretchc.language.jetstream.JetStreamDomain;
import io.stretchc.language.jetstream.Subjects;
import io.stretchc.language.topology.Access;
import io.stretchc.language.topology.AccountName;
import io.stretchc.language.topology.AccountSpec;
import io.stretchc.language.topology.AllowDeny;
import io.stretchc.language.topology.ContextSpec;
import io.stretchc.language.topology.Mirroring;
import io.stretchc.language.topology.Permissions;
import io.stretchc.language.topology.Setting;
import io.stretchc.language.topology.SiteName;
import io.stretchc.language.topology.Topology;
import io.stretchc.language.topology.UserSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Derives the accounts of one mirrored site from the declared ones. */
record SiteAccess(Topology topology, Mirroring mirroring, SiteName site) {
    private static final Permissions UNRESTRICTED = new Permissions(
            new AllowDeny(List.of(), List.of()), new AllowDeny(List.of(), List.of()), /* allowResponses= */ false);

    /** Returns the accounts that are linked to the other site. */
    static List<AccountSpec> linkedAccounts(Topology topology) {
        return topology.access().accounts().stream()
                .filter(MirroredTopology::isLinked)
                .toList();
    }

    static LinkCredentials linkCredentials(Mirroring mirroring, AccountName account) {
        return new LinkCredentials(mirroring.user(), account, mirroring.password());
    }

    Access derive(SiteView view) {
        Access declared = topology.access().forSite(site);
        List<AccountSpec> accounts = declared.accounts().stream()
                .map(account -> account.withUsersAndExtra(usersOf(account, view), account.extra()))
                .toList();
        return new Access(accounts, declared.hubs(), declared.operator(), declared.noAuthUser());
    }

    private List<UserSpec> usersOf(AccountSpec account, SiteView view) {
        var users = new ArrayList<UserSpec>();
        for (UserSpec user : account.users()) {
            users.add(new UserSpec(
                    user.user(),
                    user.password(),
                    user.nkey(),
                    view.deniesWrites() ? denyWrites(user, account) : user.permissions(),
                    withSiteInName(user.context()),
                    user.extra()));
        }
        if (MirroredTopology.isLinked(account)) {
            users.add(linkUser(account));
        }
        return users;
    }

    /** The nats CLI has one directory for the contexts of both clusters. */
    private @Nullable ContextSpec withSiteInName(@Nullable ContextSpec context) {
        return context == null
                ? null
                : new ContextSpec(
                        context.name() + "-" + site,
                        context.passwordEnv(),
                        context.nkeyFile(),
                        context.credsFile(),
                        context.tlsCa(),
                        context.tlsCert(),
                        context.tlsKey());
    }

    private @Nullable Permissions denyWrites(UserSpec user, AccountSpec account) {
        List<String> subjects = topology.streams().stream()
                .filter(stream -> stream.account().equals(account.name()))
                .flatMap(stream -> stream.storedSubjects().stream())
                .toList();
        if (subjects.isEmpty() && !account.mirrorsAllStreams()) {
            return user.permissions();
        }
        Permissions declared = Objects.requireNonNullElse(
                user.permissions(), Objects.requireNonNullElse(account.defaultPermissions(), UNRESTRICTED));
        List<String> denied = Stream.of(declared.publish().deny(), subjects, List.of(SiteView.DENIAL_MARKER))
                .flatMap(List::stream)
                .distinct()
                .toList();
        return new Permissions(
                new AllowDeny(
                        account.mirrorsAllStreams()
                                ? restrictToApi(declared.publish().allow())
                                : declared.publish().allow(),
                        denied),
                declared.subscribe(),
                declared.allowResponses());
    }

    /** The subjects of the streams that applications create are unknown, so only what a failback needs stays allowed. */
    private List<String> restrictToApi(List<String> allowed) {
        List<String> needed = List.of("$JS.>", ControlBucket.subjectOf(site, ">"), StreamForms.parkedSubject("*"));
        Stream<String> kept = allowed.isEmpty()
                ? needed.stream()
                : allowed.stream()
                        .flatMap(own -> needed.stream().flatMap(subject -> Subjects.intersect(own, subject).stream()));
        // An empty list would allow everything.
        return Stream.concat(kept, Stream.of(SiteView.DENIAL_MARKER)).distinct().toList();
    }

    /**
     * The link carries only the requests with which a mirror manages its consumer, their replies, the mirrored messages
     * and their flow control. On an open link, both sites would store each message, and share acknowledgements.
     */
    private UserSpec linkUser(AccountSpec account) {
        boolean hasFeeds = account.mirrorsAllStreams()
                || topology.streams().stream()
                        .anyMatch(stream -> stream.account().equals(account.name()) && MirrorFeed.isNeededBy(stream));
        List<String> operations = hasFeeds ? List.of("CREATE", "DELETE", "RESET") : List.of("CREATE", "DELETE");
        Stream<String> requests = topology.sites().stream()
                .map(each -> JetStreamDomain.apiPrefix(each.name().text()))
                .sorted()
                .flatMap(api -> operations.stream().map(operation -> api + ".CONSUMER." + operation + ".>"));
        var subjects = new AllowDeny(
                Stream.concat(requests, Stream.of("$JSC.R.>", "$JS.M.>", "$JS.FC.>"))
                        .toList(),
                List.of());
        return new UserSpec(
                linkCredentials(mirroring, account.name()).user(),
                mirroring.password(),
                null,
                new Permissions(subjects, subjects, /* allowResponses= */ false),
                null,
                Setting.Block.of(
                        "allowed_connection_types", new Setting.Sequence(List.of(new Setting.Text("LEAFNODE")))));
    }
}
