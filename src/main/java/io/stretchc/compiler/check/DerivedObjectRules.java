package io.stretchc.compiler.check;

import io.stretchc.compiler.mirroring.ControlBucket;
import io.stretchc.compiler.mirroring.MirroredTopology;
import io.stretchc.compiler.resolve.LinkCredentials;
import io.stretchc.compiler.resolve.ResolvedTopology;
import io.stretchc.language.diag.Code;
import io.stretchc.language.diag.Path;
import io.stretchc.language.jetstream.Subjects;
import io.stretchc.language.syntax.Diagnostics;
import io.stretchc.language.topology.AccountName;
import io.stretchc.language.topology.AccountSpec;
import io.stretchc.language.topology.SiteName;
import io.stretchc.language.topology.StreamName;
import io.stretchc.language.topology.StreamSpec;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Checks that the users, variables and control buckets that mirroring adds to a topology fit beside the declared ones. */
record DerivedObjectRules(MirroredTopology topology, Diagnostics diagnostics) {
    private static final Path ACCOUNTS = Path.ROOT.child("accounts");
    private static final Path AUTHORIZATION =
            Path.ROOT.child("cluster").child("mirroring").child("authorization");

    void check(ResolvedTopology both) {
        List<LinkCredentials> links = both.leafClusters().get(0).remotes().stream()
                .flatMap(remote -> Stream.ofNullable(remote.link()))
                .toList();
        checkPasswordVariable();
        checkUsers(links);
        checkUrlVariables(links);
        topology.source().streamsByPath().forEach(this::checkStream);
        checkStreamLimits();
        checkStreamAccounts();
    }

    private List<AccountSpec> accounts() {
        return topology.source().access().accounts();
    }

    /** nats-server resolves a variable against the enclosing settings first; see {@link AccessRules}. */
    private void checkPasswordVariable() {
        String variable = topology.mirroring().password().variable();
        if (AccessRules.ENCLOSING_SETTINGS.contains(variable)
                || accounts().stream().anyMatch(account -> account.name().text().equals(variable))) {
            diagnostics.add(Code.MR101, AUTHORIZATION.child("password").child("env"), """
                    The password of the link may not be read from the environment: an account or a setting is also named `%s`.

                    Rename the variable, for example to `LINK_PASSWORD`.""", variable);
        }
    }

    private void checkUsers(List<LinkCredentials> links) {
        Set<String> linkUsers = links.stream().map(LinkCredentials::user).collect(Collectors.toSet());
        ACCOUNTS.forEachItem(
                accounts(),
                (account, path) -> path.child("users").forEachItem(account.users(), (user, userPath) -> {
                    if (linkUsers.contains(user.user())) {
                        diagnostics.add(Code.MR101, userPath.child("user"), """
                        The name `%s` is taken by a user of the link between the sites.

                        Rename this user, or change `cluster.mirroring.authorization.user`.""", user.user());
                    }
                }));
    }

    private void checkUrlVariables(List<LinkCredentials> links) {
        var accountByVariable = new HashMap<String, AccountName>();
        for (LinkCredentials link : links) {
            AccountName other = accountByVariable.putIfAbsent(link.urlsVariable(), link.account());
            if (other != null && !other.equals(link.account())) {
                diagnostics.add(Code.MR101, ACCOUNTS.key(), """
                        The links of accounts `%s` and `%s` would share the variable `%s`.

                        Rename one of the accounts.""", other, link.account(), link.urlsVariable());
            }
        }
        diagnostics.document().visitScalars((key, path, variable) -> {
            if (key.equals("env") && accountByVariable.containsKey(variable)) {
                diagnostics.add(Code.MR101, path, """
                        The variable `%s` is taken: it has the URLs of the link of account `%s`.

                        Rename this variable, or the one in `cluster.mirroring.authorization`.""", variable, accountByVariable.get(variable));
            }
        });
    }

    private void checkStream(Path path, StreamSpec stream) {
        for (SiteName site : topology.sites()) {
            var bucket = new StreamName(ControlBucket.streamName(site));
            boolean overlaps = bucket.bucketSubjects().stream()
                    .anyMatch(reserved ->
                            stream.storedSubjects().stream().anyMatch(subject -> Subjects.overlap(subject, reserved)));
            if (overlaps || stream.name().equals(bucket)) {
                diagnostics.add(Code.MR101, path, """
                        Stream `%s` has the name or a subject of `%s`, in which stretchc records the roles of the sites.

                        Rename the stream, or narrow its subjects.""", stream.qualifiedName(), bucket);
                return;
            }
        }
    }

    /** A stream that is declared absent counts too: its account also gets a control bucket. */
    private void checkStreamAccounts() {
        Set<AccountName> withoutJetStream = accounts().stream()
                .filter(account -> account.system() || !account.jetstream().enabled())
                .map(AccountSpec::name)
                .collect(Collectors.toSet());
        Path.ROOT.child("streams").forEachItem(topology.source().streamEntries(), (stream, path) -> {
            if (withoutJetStream.contains(stream.account())) {
                diagnostics.add(Code.MR101, path.child("account"), """
                        Stream `%s` cannot exist in either site: account `%s` has no JetStream, and so no link.

                        Move the stream to an account with JetStream.""", stream.name(), stream.account());
            }
        });
    }

    private void checkStreamLimits() {
        Map<AccountName, Long> declaredStreams = topology.source().streams().stream()
                .collect(Collectors.groupingBy(StreamSpec::account, Collectors.counting()));
        ACCOUNTS.forEachItem(accounts(), (account, path) -> {
            Integer limit = account.jetstream().maxStreams();
            long declared = declaredStreams.getOrDefault(account.name(), 0L);
            if (limit != null && limit > 0 && declared >= limit) {
                diagnostics.add(
                        Code.MR101, path.child("jetstream").child("max_streams"), """
                        Account `%s` needs %s streams in each site: the declared ones, and the bucket with the roles of the sites.

                        Raise `max_streams`. A failback needs one more for each stream that has unmirrored messages.""", account.name(), declared + 1);
            }
        });
    }
}
