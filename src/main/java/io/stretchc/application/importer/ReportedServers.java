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
import io.stretchc.language.diag.Messages;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** The settings that the servers of a cluster report, as configurations. */
public final class ReportedServers {
    private ReportedServers() {}

    /** The servers that reported their settings; at least one. Fails if the snapshot has none. */
    static List<ServerConf> of(ClusterSnapshot seen) {
        List<ServerConf> servers = all(seen);
        // every server has these
        servers.forEach(s -> s.meaning().block("accounts").keySet().removeIf(n -> n.startsWith("$")));
        if (servers.isEmpty()) {
            throw new CommandExitException(
                    ExitCode.INVALID,
                    "The snapshot contains no settings of servers. Run `stretchc observe` again with this"
                            + " version, or also name the configuration files of the servers.");
        }
        return servers;
    }

    /** The servers that reported their settings. */
    static List<ServerConf> all(ClusterSnapshot seen) {
        var servers = new ArrayList<ServerConf>();
        for (ServerState server : seen.members()) {
            String settings = server.now().settings();
            if (settings != null) {
                ConfBlock conf = StreamRequest.settings(settings);
                accounts(seen, conf);
                servers.add(ServerConf.reported(conf));
            }
        }
        return servers;
    }

    /**
     * Says which servers run with other settings than these files have: their command lines set them, or the files are not those
     * that they read.
     */
    public static List<String> unlike(List<ServerConf> files, ClusterSnapshot seen) {
        var sentences = new ArrayList<String>();
        for (ServerConf told : all(seen)) {
            files.stream()
                    .filter(f -> f.name().equals(told.name()) && !f.reported())
                    .findFirst()
                    .ifPresent(f -> {
                        List<String> names = ConfComparison.told(told, f.meaning());
                        if (!names.isEmpty()) {
                            sentences.add(
                                    Messages.of(told.name()) + " runs with another value of " + Messages.all(names)
                                            + " than " + f.file()
                                            + " has. Its command line may set it; or it reads another file.");
                        }
                    });
        }
        return sentences;
    }

    /** Members of the meta group that reported no settings, most likely because they do not run. */
    static List<String> silent(ClusterSnapshot seen) {
        return seen.meta().members().stream()
                .filter(m -> seen.members().stream()
                        .noneMatch(s -> m.is(s.name()) && s.now().settings() != null))
                .map(Member::label)
                .toList();
    }

    /** Adds the accounts that have streams or leaf nodes, where an operator decides on them and the server reports none. */
    private static void accounts(ClusterSnapshot seen, ConfBlock conf) {
        ConfBlock accounts = conf.block("accounts");
        String system = conf.text("system_account");
        if (accounts.isEmpty()) {
            var account = new ConfBlock();
            account.put("jetstream", true, null);
            Stream.concat(
                            seen.streams().stream().map(StreamState::account),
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
