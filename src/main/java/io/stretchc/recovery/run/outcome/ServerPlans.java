package io.stretchc.recovery.run.outcome;

import io.stretchc.cluster.served.AssetId;
import io.stretchc.cluster.served.PlannedChanges;
import io.stretchc.compiler.compile.SettingChange;
import io.stretchc.compiler.resolve.ClusterModel;
import io.stretchc.compiler.resolve.ServerModel;
import io.stretchc.language.topology.AccountSpec;
import io.stretchc.language.topology.GatewaySpec;
import io.stretchc.language.topology.ServerName;
import io.stretchc.recovery.plan.Plan;
import io.stretchc.recovery.run.PlanGoal;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Derives what a plan lets each server keep or give up, from its topology and from the changes that it lists. */
record ServerPlans(Plan plan, ClusterModel cluster) {
    private static final Set<String> CLIENT_ADDRESS = Set.of("listen", "host", "port");

    PlannedChanges of(ServerName server) {
        Optional<ServerModel> model =
                cluster.all().filter(declared -> declared.name().equals(server)).findFirst();
        List<String> settings = PlanGoal.of(plan).changedSettings(server);
        List<ServerName> leaving = PlanGoal.of(plan).leavingServers().stream()
                .map(former -> former.server())
                .toList();
        return new PlannedChanges(
                model.map(ServerModel::votes).orElse(false),
                accounts()
                        .filter(account ->
                                !account.system() && account.jetstream().enabled())
                        // The global account has JetStream only beside the system account.
                        .filter(account ->
                                !account.isGlobal() || accounts().allMatch(other -> other.system() || other.isGlobal()))
                        .map(account -> account.name().text())
                        // With an operator, a server loads an account on its first use. Its streams still count.
                        .filter(account -> cluster.access().operator() == null)
                        .collect(Collectors.toSet()),
                cluster.all()
                        .map(ServerModel::name)
                        .filter(name -> !leaving.contains(name))
                        .map(ServerName::text)
                        .collect(Collectors.toSet()),
                model.stream()
                        .flatMap(declared -> cluster.gatewaysOf(declared).stream())
                        .map(GatewaySpec.Remote::name)
                        .collect(Collectors.toSet()),
                accounts()
                        .filter(account -> settings.stream().anyMatch(setting -> concernsLogin(setting, account)))
                        .map(account -> account.name().text())
                        .collect(Collectors.toSet()),
                settings.stream().anyMatch(CLIENT_ADDRESS::contains),
                plan.losses().stream()
                        .filter(loss -> !loss.impact().keepsAllMessages()
                                && !loss.impact().isReducedRedundancy())
                        .map(loss ->
                                AssetId.ofStream(loss.id().account(), loss.id().name()))
                        .collect(Collectors.toSet()));
    }

    private Stream<AccountSpec> accounts() {
        return cluster.access().accounts().stream();
    }

    /** Which password is in a variable is not known here. */
    private static boolean concernsLogin(String setting, AccountSpec account) {
        String users = account.isGlobal() ? "authorization.users" : "accounts." + account.name() + ".users";
        return setting.startsWith(users) || setting.startsWith(SettingChange.nameOfVariable(""));
    }
}
