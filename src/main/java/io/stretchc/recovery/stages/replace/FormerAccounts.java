package io.stretchc.recovery.stages.replace;

import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.compiler.resolve.FormerAccount;
import io.stretchc.compiler.resolve.ResolvedTopology;
import io.stretchc.language.topology.Access;
import io.stretchc.language.topology.AccountName;
import io.stretchc.language.topology.TlsBlock;
import io.stretchc.recovery.plan.Refusal;
import io.stretchc.recovery.steps.StreamId;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The accounts that streams move out of. One without JetStream in the topology is <em>retired</em>: the servers keep it until all
 * its streams have moved. They serve the global account beside another only until they restart (2.12.15, 2.15.4).
 *
 * @param existing all streams before the change
 * @param leaving the streams that move, and their temporary ones
 */
public record FormerAccounts(ResolvedTopology topology, Collection<StreamState> existing, List<StreamId> leaving) {
    private static final String GLOBAL = AccountName.GLOBAL.text();

    /** Why no plan restarts a server while the global account has streams. */
    public static final Refusal RESTART_BESIDE_GLOBAL = Refusal.of(Refusal.Reason.UNSUPPORTED_CHANGE, """
            The streams of `$G` cannot move in this change, because it starts or restarts servers. A server that starts with
            another account no longer serves them.

            Leave out what needs that, such as a new version or a new server. If nothing does, pass the previous topology with
            `--from OLD`. If a server is down, first run `stretchc plan OLD`.""");

    /** Returns why no plan upgrades, repairs or fails back servers with a topology that lacks an account with streams. */
    public static Refusal refuseEarlyRemoval(String account) {
        return Refusal.of(Refusal.Reason.UNSUPPORTED_CHANGE, """
                Account `%s` cannot be removed in this change: an upgrade, a repair or a failback would start servers without it
                before its streams have moved.

                Keep the account, with JetStream. Its streams still move.""", account);
    }

    public static FormerAccounts of(
            ResolvedTopology topology, Collection<StreamState> existing, List<PendingReplacement> replacements) {
        var leaving = new ArrayList<StreamId>();
        for (PendingReplacement pending : replacements) {
            StreamId origin = pending.replacement().origin();
            if (pending.replacement().move() != null) {
                leaving.add(origin);
                pending.parts().stream()
                        .filter(part -> part.account().equals(origin.account()))
                        .forEach(part -> leaving.add(StreamId.of(part)));
            }
        }
        return new FormerAccounts(topology, existing, leaving);
    }

    /** Adds streams that may exist, and that would move. */
    public FormerAccounts assuming(List<StreamId> origins) {
        return new FormerAccounts(
                topology,
                existing,
                Stream.concat(leaving.stream(), origins.stream()).toList());
    }

    /** Returns those that an intermediate configuration must add, or give JetStream or a user. */
    public List<String> findKept() {
        return namesWithOwnUsers().filter(name -> accountOf(name).mustBeKept()).toList();
    }

    public List<String> findRetired() {
        return names().filter(access().servesStreams().negate()).toList();
    }

    public boolean retiresGlobal() {
        return findRetired().contains(GLOBAL);
    }

    /** Returns why the streams cannot leave these accounts. */
    public List<Refusal> findRefusals() {
        return Stream.concat(
                        findRetired().stream().flatMap(name -> refuseStaying(name).stream()),
                        namesWithOwnUsers().flatMap(name -> refuseWithoutAccess(name).stream()))
                .toList();
    }

    private Optional<Refusal> refuseStaying(String account) {
        List<String> staying = existing.stream()
                .filter(stream -> stream.account().equals(account) && !leaving.contains(StreamId.of(stream)))
                .map(StreamState::name)
                .toList();
        return staying.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        Refusal.of(Refusal.Reason.UNSUPPORTED_CHANGE, """
                        Account `%s` is no longer served after this change, and still has %s.

                        Declare each in another account, with a key such as `renamed_from: %s/%s`, or delete it with `nats stream
                        rm`.""", account, staying, account, staying.get(0)));
    }

    private Optional<Refusal> refuseWithoutAccess(String account) {
        if (topology.source().acceptsOtherConfigurations() && accountOf(account).mustBeKept()) {
            return Optional.of(Refusal.of(Refusal.Reason.UNSUPPORTED_CHANGE, """
                    The servers cannot keep account `%s` until its streams have moved: the topology accepts other configurations
                    than the compiled ones (IV108).

                    Declare the account, with a user.""", account));
        }
        boolean hasDeclaredUser = access().accounts().stream()
                .anyMatch(declared -> declared.name().text().equals(account)
                        && !declared.users().isEmpty());
        if (hasDeclaredUser || (accountOf(account).hasLogin() && acceptsPasswords())) {
            return Optional.empty();
        }
        return Optional.of(Refusal.of(Refusal.Reason.PRECONDITION_UNMET, """
                The streams of account `%s` cannot move: it has no user in this topology, and the system account has none whose
                password could open it.

                Declare the account with a user that has a `context`.""", account));
    }

    /** The certificate or an external service would have to know the user that is added. */
    private boolean acceptsPasswords() {
        TlsBlock tls = topology.backbone().tls().forKind("client");
        return (tls == null || !tls.verifyAndMap()) && !hasCallout();
    }

    private boolean hasCallout() {
        return access().accounts().stream().anyMatch(account -> account.extra().get("auth_callout") != null);
    }

    /** Leaves out those that stay, and whose users an operator, an external service or another configuration may have. */
    private Stream<String> namesWithOwnUsers() {
        return names().filter(
                        access().servesStreams().negate().or(name -> access().operator() == null && !hasCallout()));
    }

    private Stream<String> names() {
        return leaving.stream().map(StreamId::account).distinct().sorted();
    }

    private FormerAccount accountOf(String name) {
        return new FormerAccount(new AccountName(name), access());
    }

    private Access access() {
        return topology.source().access();
    }
}
