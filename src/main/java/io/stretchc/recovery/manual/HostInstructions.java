package io.stretchc.recovery.manual;

import io.stretchc.compiler.compile.CampaignBan;
import io.stretchc.compiler.conf.Fingerprints;
import io.stretchc.compiler.resolve.ClusterModel;
import io.stretchc.compiler.resolve.Role;
import io.stretchc.compiler.resolve.ServerModel;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.ServerVersion;
import io.stretchc.language.topology.Tag;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.steps.ConfigureServer;
import io.stretchc.recovery.steps.RetagServer;
import io.stretchc.recovery.steps.StartServer;
import io.stretchc.release.ServerFact;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Words the manual instructions that name a compiled file or a reload request. A plan is portable, so its instructions
 * have placeholders for the output directory and the server id. {@code apply} words them again with the real values.
 */
public final class HostInstructions {
    private static final String OUTPUT_PLACEHOLDER = "OUT";
    private static final String RELOAD_SUBCOMMAND =
            "request --raw '$SYS.REQ.SERVER." + ConfigureServer.ID + ".RELOAD' ''";

    private final ClusterModel cluster;
    private final ServerVersion version;

    /** Null in a plan. */
    private final @Nullable Workstation workstation;

    /**
     * What {@code apply} knows about the machine of the operator.
     *
     * @param credentialArguments the arguments that authenticate a {@code nats} command as the system account, quoted
     *     for a shell; empty if the environment does that
     */
    public record Workstation(String outputDirectory, String credentialArguments) {}

    private HostInstructions(ClusterModel cluster, ServerVersion version, @Nullable Workstation workstation) {
        this.cluster = cluster;
        this.version = version;
        this.workstation = workstation;
    }

    public static HostInstructions forPlan(ClusterModel cluster, ServerVersion version) {
        return new HostInstructions(cluster, version, null);
    }

    /** The instructions keep {@link ConfigureServer#ID}, which the executor replaces just before it shows them. */
    public static HostInstructions forApply(ClusterModel cluster, ServerVersion version, Workstation workstation) {
        return new HostInstructions(cluster, version, workstation);
    }

    /** Returns the name of the {@code nats} CLI context for reload requests. */
    public static String systemContext(ClusterModel cluster) {
        return new CliCommands(cluster).systemContext();
    }

    public String start(ServerModel model, StartServer action) {
        return Messages.format(
                "in site %s, as %s: %sstart `nats-server -c %s`%s; its store directory is %s%s",
                model.declaredSite(),
                model.name(),
                describeCopyingSecrets(),
                configFile(model),
                workstation == null
                        ? ", where OUT is the output directory of `stretchc compile` or `stretchc arbiter`"
                        : "",
                model.storeDir(),
                describeStore(model, action) + describeBan(action));
    }

    /** Says how to deploy the configuration, and how to make the server use it. */
    public String configure(ServerModel model, ConfigureServer action) {
        String activation = action.restart()
                ? "restart nats-server with " + describeRestartSignal(version)
                        + (action.emptiesStore()
                                ? ", and rename the directory `jetstream` in " + model.storeDir()
                                        + " while it is stopped"
                                : ", keeping its store")
                : reload(action.server());
        return deploy(model, action) + "; then " + activation;
    }

    /** Names the signal that stops a server of this version for a restart. */
    public static String describeRestartSignal(ServerVersion version) {
        return ServerFact.LAME_DUCK_MODE_KEEPS_PURGES.isTrueFor(version)
                ? "SIGUSR2 (lame duck mode)"
                : "SIGTERM (not lame duck mode)";
    }

    public String deploy(ServerModel model, ConfigureServer action) {
        String tagsLine = Tag.areEquivalent(action.tags(), model.tags())
                ? ""
                : ", with the line " + serverTagsLine(action.tags());
        return Messages.format(
                """
                %s: deploy %s%s as its configuration%s, together with the files that it includes; check it with
                `nats-server -t -c FILE`""",
                describeHost(model),
                configFile(model),
                workstation == null ? ", where OUT is the output directory of `stretchc compile`," : "",
                tagsLine);
    }

    /** Says how to change the tags in the compiled configuration of a server. */
    public String retag(ServerModel model, RetagServer action) {
        return describeHost(model) + ": in " + configFile(model) + ", or the deployed copy of that file, "
                + setTags(action);
    }

    /** Says how to change the tags of a server that the topology need not declare. */
    public String retagOnHost(RetagServer action) {
        return "on the host of " + action.server() + ": in its configuration, " + setTags(action);
    }

    /** Returns whether the instructions for a reload have a {@code nats} command, which needs credentials. */
    public boolean reloadsByRequest() {
        return ServerFact.RELOAD_BY_REQUEST.isTrueFor(version);
    }

    public static String describeHost(ServerModel model) {
        return "on the host of " + model.name() + " in site " + model.declaredSite();
    }

    private static String describeBan(StartServer action) {
        List<String> groups = action.bannedGroups();
        return groups.isEmpty()
                ? ""
                : ". To avoid a wait of up to a minute, first add `" + CampaignBan.permissionsLine(groups)
                        + "` to its `cluster` block, and `" + CampaignBan.tagsLine(groups) + "` above that block";
    }

    private String setTags(RetagServer action) {
        if (action.liftsBan()) {
            return "remove the `permissions` of the `cluster` block and the line `" + Fingerprints.KEY_OF_BANS
                    + "`, then " + reload(action.server());
        }

        return "set " + serverTagsLine(action.tags()) + ", then " + reload(action.server());
    }

    /**
     * Says how to reload a server. The request needs the id of the server's process, which changes at each start. The
     * CLI's own reload command does not show why a reload was refused (0.5.1).
     */
    public String reload(ServerName server) {
        if (!reloadsByRequest()) {
            return "`nats-server --signal reload` on that host. If the log shows an error, restore the previous file";
        }
        return describeReloadRequest(server) + ". If it returns an error, restore the previous file";
    }

    private String describeReloadRequest(ServerName server) {
        if (workstation != null) {
            return "`"
                    + ("nats " + RELOAD_SUBCOMMAND + " "
                                    + workstation.credentialArguments().strip())
                            .strip() + "`";
        }
        var commands = new CliCommands(cluster);
        return "`" + commands.inSystemAccount(RELOAD_SUBCOMMAND) + "`, where "
                + ConfigureServer.ID + " is on the first line of `"
                + commands.inSystemAccount("server info", server.text()) + "`";
    }

    /** Says which secret files a server needs beside its compiled configuration; empty if it needs none. */
    private String describeCopyingSecrets() {
        List<String> topLevelNames = cluster.secretFiles().stream()
                .map(path -> path.replaceFirst("/.*", ""))
                .distinct()
                .toList();
        if (topLevelNames.isEmpty()) {
            return "";
        }
        return Messages.format("copy %s to %s, next to `accounts.conf`; then", topLevelNames, clusterDirectory()) + " ";
    }

    private static String describeStore(ServerModel model, StartServer action) {
        if (!action.blank()) {
            return ", which must keep its existing data";
        }
        return model.role() == Role.SERVER ? ", which must be empty: move any existing data elsewhere" : "";
    }

    private String configFile(ServerModel model) {
        return clusterDirectory() + "/" + model.configPath();
    }

    private String clusterDirectory() {
        return (workstation == null ? OUTPUT_PLACEHOLDER : workstation.outputDirectory()) + "/" + cluster.directory();
    }

    private static String serverTagsLine(List<String> tags) {
        return tags.stream().map(tag -> "\"" + tag + "\"").collect(Collectors.joining(", ", "`server_tags: [", "]`"));
    }
}
