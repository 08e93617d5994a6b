package io.stretchc.application.session;

import io.stretchc.compiler.resolve.ClusterModel;
import io.stretchc.compiler.resolve.IntermediateConfiguration;
import io.stretchc.compiler.resolve.ResolvedTopology;
import io.stretchc.language.topology.AccountSpec;
import io.stretchc.language.topology.ContextSpec;
import io.stretchc.language.topology.UserSpec;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.plan.Plan;
import io.stretchc.recovery.stages.replace.StreamReplacement;
import io.stretchc.recovery.steps.Step;
import java.util.HashMap;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The credentials that {@code apply} needs for a plan. A pipeline often plans with fewer than that. */
public final class RequiredCredentials {
    private static final String SYSTEM_OPTIONS = "--context, --creds, --nkey, or --user with --password-env";

    private static final int MAX_LINES = 5;

    private RequiredCredentials() {}

    /** The accounts in which these steps change streams. */
    public static SortedSet<String> accounts(List<Step> steps) {
        var accounts = new TreeSet<String>();
        steps.forEach(step -> step.action().requiredAccount().ifPresent(accounts::add));
        return accounts;
    }

    /** Lists each account with the source of its credentials. The text contains no secret. */
    public static String describe(List<Plan> plans, List<StreamReplacement> replacements, ResolvedTopology topology) {
        List<String> kept = plans.stream()
                .flatMap(plan -> Stream.ofNullable(plan.topology().intermediate()))
                .flatMap(configuration -> configuration.formerAccounts().stream())
                .toList();
        ClusterModel cluster =
                IntermediateConfiguration.NONE.keeping(kept).applyTo(topology).backbone();
        var declared = new HashMap<String, AccountSpec>();
        cluster.access()
                .accounts()
                .forEach(account -> declared.putIfAbsent(account.name().text(), account));
        var text = new StringBuilder("`apply` needs credentials for these accounts:\n  system account: ");
        text.append(cluster.access()
                .systemAccountName()
                .flatMap(name -> describeSource(cluster, declared.get(name)))
                .orElse(SYSTEM_OPTIONS));
        var names = new TreeMap<String, String>();
        replacements.stream()
                .flatMap(replacement -> replacement.accounts().stream())
                .forEach(id -> names.put(id, id));
        plans.forEach(plan -> accounts(plan.steps()).forEach(id -> names.put(id, plan.accountName(id))));
        List<String> sources = names.entrySet().stream()
                .map(entry -> Messages.sanitize(entry.getValue()) + ": "
                        + describeSource(cluster, declared.get(entry.getKey()))
                                .orElse("--account-context " + Messages.sanitize(entry.getKey()) + "=NAME"))
                .toList();
        if (sources.size() > MAX_LINES) {
            text.append("\n  ").append(sources.size()).append(" accounts. ").append(String.join("; ", sources));
        } else {
            sources.forEach(source -> text.append("\n  ").append(source));
        }
        return text.toString();
    }

    private static Optional<String> describeSource(ClusterModel cluster, @Nullable AccountSpec account) {
        if (account == null) {
            return Optional.empty();
        }
        if (TopologyCredentials.acceptsAnonymous(cluster, account)) {
            return Optional.of("none needed (allows anonymous clients)");
        }
        return TopologyCredentials.candidates(account).stream()
                .flatMap(user -> describeSource(user).stream())
                .findFirst();
    }

    private static Optional<String> describeSource(UserSpec user) {
        Optional<String> keyFile = Stream.ofNullable(user.context())
                .flatMap(RequiredCredentials::keyFiles)
                .map(file -> "file " + Messages.quote(file))
                .findFirst();
        return keyFile.or(() -> Optional.ofNullable(user.passwordVariable())
                .map(variable -> "environment variable " + Messages.quote(variable)));
    }

    private static Stream<String> keyFiles(ContextSpec context) {
        return Stream.concat(Stream.ofNullable(context.credsFile()), Stream.ofNullable(context.nkeyFile()));
    }
}
