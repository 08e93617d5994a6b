package io.stretchc.importer;

import io.stretchc.compiler.compile.SettingChange;
import io.stretchc.compiler.compile.SettingChange.How;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Says what the operator can do about a setting that an imported topology does not reproduce.
 *
 * @param servers the imported servers
 * @param remainingByServer for a super-cluster, the settings that still differ in the cluster of each server if that is imported
 *     alone; no entry if that gives no valid topology
 */
public record DifferenceAdvice(List<ServerConf> servers, Map<String, Set<String>> remainingByServer) {
    /** A value that is, or ends in, a reference to an environment variable. */
    private static final Pattern VARIABLE_REFERENCE = Pattern.compile("(.*:)?[$]\\w+");

    /** The settings that a topology has once for all servers, apart from those of the accounts and the operator. */
    private static final Pattern SHARED_SETTING = Pattern.compile(
            "(jetstream\\.(domain|unique_tag)|cluster\\.name|gateway\\.(name|reject_unknown_cluster)|mappings|((cluster|gateway|leafnodes|websocket)\\.)?tls)(\\..*)?");

    private static final Pattern ACCOUNT_SETTING =
            Pattern.compile("(accounts|authorization|no_auth_user|system_account)(\\..*)?");
    private static final Pattern OPERATOR_SETTING =
            Pattern.compile("(operator|trusted_keys|resolver(_preload|_tls)?)(\\..*)?");

    /** Returns the advice for a change that the servers with these names have. */
    public String suggestFix(SettingChange change, Collection<String> affected) {
        String name = change.name();
        if (VARIABLE_REFERENCE.matcher(change.before()).matches()) {
            return "Set this environment variable, and import again. The topology needs its value.";
        }
        if (name.equals("include") || name.endsWith(".include")) {
            return "Copy the included file from the server, and import again.";
        }
        if (affected.stream().allMatch(server -> isReproducedAlone(server, name))) {
            return "A topology has one value for all its clusters. Import each cluster into a topology of its own, with `--cluster NAME`.";
        }
        boolean affectsAll = affected.size() == servers.size();
        if (name.startsWith("gateway.gateways") && !affectsAll) {
            return "Restart these servers with the compiled configurations. A topology gives all servers of a cluster the same gateways, and a reload cannot change them.";
        }
        if (name.matches("cluster(\\.(name|listen|routes))?")
                && change.how() != How.REMOVED
                && (affectsAll || !name.equals("cluster.name"))) {
            return suggestFixForCluster(change);
        }
        if (name.startsWith("cluster") && servers.size() == 1) {
            return "Import the files of all servers together; a single server is compiled without a cluster. If they share one file, copy it for each server and set `server_name`.";
        }
        boolean isOfAccounts = ACCOUNT_SETTING.matcher(name).matches();
        if (!affectsAll && (isOfAccounts || SHARED_SETTING.matcher(name).matches())) {
            return "A topology has one value for all servers. Give them the same one, and import again.";
        }
        if (isOfAccounts || OPERATOR_SETTING.matcher(name).matches()) {
            return "Keep the operator, the resolver and any accounts in a file on each host. In the topology, replace `operator` and `accounts` with `operator: { include: FILE }`.";
        }
        return suggestFixForServer(change);
    }

    private boolean isReproducedAlone(String server, String setting) {
        Set<String> remaining = remainingByServer.get(server);
        return remaining != null
                && remaining.stream()
                        .noneMatch(other -> (other + ".").startsWith(setting + ".") || setting.startsWith(other + "."));
    }

    private static String suggestFixForCluster(SettingChange change) {
        return switch (change.name()) {
            case "cluster.name" ->
                "Set `cluster.name` to the name that you want. Without one, nats-server generates a name.";
            case "cluster.routes" ->
                "The compiled routes lead to the `host` of each server, and nowhere else. Check these hosts in the topology, and add any server that is missing."
                        + (change.how() == How.ADDED
                                ? " If the server is started with `--routes`, remove that option."
                                : "");
            default ->
                "The compiled configuration also listens for routes. Set `ports.cluster` if that port is in use.";
        };
    }

    private static String suggestFixForServer(SettingChange change) {
        if (change.name().equals("jetstream.store_dir")) {
            return "In the topology, set `store_dir` to the directory that has the data of the server.";
        }
        return change.how() == How.REMOVED
                        && !SHARED_SETTING.matcher(change.name()).matches()
                ? "Check the value and `--server-version`: a value of the wrong type, such as a size in quotes, and a setting that this version does not support are omitted."
                : "A topology cannot keep this setting as it is. Deploy the compiled configuration only if the server can run with this change.";
    }
}
