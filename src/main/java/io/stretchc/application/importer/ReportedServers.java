package io.stretchc.application.importer;

import io.stretchc.application.session.CommandExitException;
import io.stretchc.application.session.ExitCode;
import io.stretchc.change.diff.ConfComparison;
import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.Member;
import io.stretchc.cluster.snapshot.ServerState;
import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.compiler.compile.StreamRequest;
import io.stretchc.compiler.conf.ConfBlock;
import io.stretchc.importer.ServerConf;
import io.stretchc.language.topology.AccountName;
import io.stretchc.platform.text.Messages;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Turns the settings that servers report in a snapshot into configurations. */
public final class ReportedServers {
    private ReportedServers() {}

    /** Returns the reported configurations without built-in accounts. Ends the command if the snapshot has none. */
    static List<ServerConf> readForImport(ClusterSnapshot snapshot) {
        List<ServerConf> servers = readAll(snapshot);
        // Accounts such as $G exist on every server without being configured.
        servers.forEach(s -> s.settings().block("accounts").keySet().removeIf(AccountName::isBuiltIn));
        if (servers.isEmpty()) {
            throw new CommandExitException(
                    ExitCode.INVALID,
                    "the snapshot contains no server settings\n\nPass the configuration files of the servers too, or take a new snapshot with `stretchc observe -o FILE`.");
        }
        return servers;
    }

    /** Returns the configuration of each server that reported its settings. */
    static List<ServerConf> readAll(ClusterSnapshot snapshot) {
        var servers = new ArrayList<ServerConf>();
        for (ServerState server : snapshot.ownClusterServers()) {
            String settings = server.live().settings();
            if (settings != null) {
                ConfBlock conf = StreamRequest.settings(settings);
                addOperatorAccounts(snapshot, conf);
                servers.add(ServerConf.fromReport(conf));
            }
        }
        return servers;
    }

    /**
     * Describes the servers whose running settings differ from their files. Either the command line sets them, or the
     * server reads another file.
     */
    public static List<String> describeDifferences(List<ServerConf> files, ClusterSnapshot snapshot) {
        var messages = new ArrayList<String>();
        for (ServerConf reported : readAll(snapshot)) {
            Optional<ServerConf> file = files.stream()
                    .filter(conf -> conf.name().equals(reported.name()) && !conf.isReported())
                    .findFirst();
            if (file.isEmpty()) {
                continue;
            }
            List<String> settings = ConfComparison.namesOfReportedDifferences(
                    reported, file.get().settings());
            if (!settings.isEmpty()) {
                messages.add(
                        "Warning: server " + Messages.quote(reported.name()) + " runs with settings that differ from "
                                + file.get().file() + ": " + Messages.quoteAll(settings)
                                + ". Its command line may override them, or it may use another file.");
            }
        }
        return messages;
    }

    /** Returns the members of the meta group that reported no settings, most likely because they are not running. */
    static List<String> findUnreported(ClusterSnapshot snapshot) {
        return snapshot.meta().members().stream()
                .filter(m -> snapshot.ownClusterServers().stream()
                        .noneMatch(s -> m.is(s.name()) && s.live().settings() != null))
                .map(Member::label)
                .toList();
    }

    /**
     * In operator mode a server reports no accounts. Adds those that have streams or leaf nodes, and the system
     * account.
     */
    private static void addOperatorAccounts(ClusterSnapshot snapshot, ConfBlock conf) {
        ConfBlock accounts = conf.block("accounts");
        String system = conf.text("system_account");
        if (accounts.isEmpty()) {
            var account = new ConfBlock();
            account.put("jetstream", true, null);
            Stream.concat(
                            snapshot.streams().stream().map(StreamState::account),
                            conf.block("leafnodes").list("remotes").stream()
                                    .map(r -> String.valueOf(((ConfBlock) r).get("account"))))
                    .sorted()
                    .forEach(n -> accounts.put(n, account, null));
            if (system != null) {
                accounts.put(system, new ConfBlock(), null);
            }
            conf.put("accounts", accounts, null);
        }
    }
}
