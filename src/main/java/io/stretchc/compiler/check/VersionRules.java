package io.stretchc.compiler.check;

import io.stretchc.compiler.resolve.ClusterModel;
import io.stretchc.compiler.resolve.ResolvedTopology;
import io.stretchc.language.diag.Code;
import io.stretchc.language.diag.Path;
import io.stretchc.language.jetstream.ApiSetting;
import io.stretchc.language.jetstream.DeclaredSettings;
import io.stretchc.language.jetstream.SettingTable;
import io.stretchc.language.syntax.Diagnostics;
import io.stretchc.language.syntax.SourceDocument;
import io.stretchc.language.topology.Presence;
import io.stretchc.language.topology.ServerVersion;
import io.stretchc.language.topology.StreamSpec;
import io.stretchc.language.topology.Topology;
import io.stretchc.language.topology.UserSpec;
import io.stretchc.platform.text.Messages;
import io.stretchc.release.KnownVersions;
import io.stretchc.release.ServerFact;
import io.stretchc.release.SettingSupport;
import io.stretchc.release.SettingValue;
import java.util.Optional;

/** Checks settings against the declared nats-server version. */
final class VersionRules implements Rule {
    private static final Path VERSION_PATH = Path.ROOT.child("cluster").child("server_version");
    private static final String TRUNCATED_2_10 = "2.1.0";

    @Override
    public void check(ResolvedTopology topology, Diagnostics diagnostics) {
        Topology source = topology.source();
        ServerVersion version = source.cluster().version();
        if (version == null) {
            return;
        }
        boolean lacksPatch = isWrittenWithoutPatch(version, diagnostics.document());
        if (lacksPatch && version.toString().equals(TRUNCATED_2_10)) {
            diagnostics.add(Code.TP106, VERSION_PATH, """
                    nats-server 2.1 is not supported. A tool that reads YAML may have shortened `2.10` to `2.1`.

                    Set `server_version` to the full version that the servers run, such as `2.10.27`.""");
            return;
        }
        boolean tooOld = !ServerFact.SUPPORTED.isTrueFor(version);
        if (tooOld || version.major() != 2) {
            String cause = tooOld ? "older than " + ServerFact.SUPPORTED.since() : "not a 2.x version";
            String remedy = tooOld ? "Upgrade the servers" : "Run nats-server 2.x";
            diagnostics.add(Code.TP106, VERSION_PATH, """
                    nats-server %s is not supported: it is %s.

                    %s, or set `server_version` to the version that they run.""", version, cause, remedy);
            return;
        }
        KnownVersions.findAssumedEquivalent(version)
                .ifPresent(known -> diagnostics.add(Code.TP112, VERSION_PATH, """
                        nats-server %s is newer than the versions that stretchc knows. Plans assume that it behaves
                        like %s.

                        Run a recovery drill on %s before you rely on it, or stay on %s.""", version, known, version, known));
        if (KnownVersions.wasSkipped(version)) {
            diagnostics.add(Code.TP113, VERSION_PATH, """
                    nats-server %s was never released. The closest versions are %s.

                    Set `server_version` to the version that the servers run. `nats server list` shows it.""", version, KnownVersions.neighboursOf(version));
        }
        if (lacksPatch && !KnownVersions.wasSkipped(version)) {
            diagnostics.add(Code.TP118, VERSION_PATH, """
                    The version %s.%s is ambiguous, and is read as %s. Patch releases differ in their settings and in
                    how they recover from a site loss.

                    Set `server_version` to the full version that the servers run. `nats server list` shows it.""", version.major(), version.minor(), version);
        }
        var gate = new VersionGate(version, diagnostics);
        diagnostics.document().visitScalars((key, valuePath, text) -> checkValue(key, text, valuePath, gate));
        topology.clusters().forEach(cluster -> checkNoAuthUser(cluster, gate));
        source.streamsByPath().forEach((streamPath, stream) -> checkStream(stream, streamPath, gate));
    }

    /** Returns false if the command line overrides the version of the document with another one. */
    private static boolean isWrittenWithoutPatch(ServerVersion version, SourceDocument document) {
        return document.findText(VERSION_PATH)
                .filter(text -> text.split("\\.", -1).length == 2)
                .flatMap(ServerVersion::parse)
                .equals(Optional.of(version));
    }

    private static void checkValue(String key, String text, Path path, VersionGate gate) {
        if (key.equals("sync_interval")) {
            gate.require(ServerFact.SYNC_INTERVAL, path);
        } else if (key.equals("handshake_first") && text.equals("true")) {
            gate.require(ServerFact.HANDSHAKE_FIRST, path);
        } else if (key.equals("cert_file") && path.toString().endsWith("/certs/0/cert_file")) {
            gate.require(ServerFact.CERTIFICATE_LIST, path, "The setting `certs`");
        } else if (key.equals("nkey_file") && path.segments().contains("remotes")) {
            gate.require(ServerFact.LEAF_REMOTE_NKEY, path);
        } else if (key.equals("tags") && text.startsWith("!") && path.segments().contains("placements")) {
            gate.require(ServerFact.EXCLUDING_TAGS, path, "The negated tag " + Messages.quote(text));
        }
    }

    /** Older versions search for a user whose name is the nkey, and reject the configuration. */
    private static void checkNoAuthUser(ClusterModel cluster, VersionGate gate) {
        UserSpec user = cluster.access().userWithoutCredentials();
        if (user != null && user.nkey() != null) {
            gate.require(
                    ServerFact.NO_AUTH_USER_NKEY,
                    cluster.settingsPath().child("no_auth_user"),
                    "An nkey in `no_auth_user`");
        }
    }

    private static void checkStream(StreamSpec stream, Path path, VersionGate gate) {
        checkSettings(stream.config().settings(), SettingTable.STREAM, path, gate);
        path.child("consumers").forEachItem(stream.consumers(), (consumer, consumerPath) -> {
            if (consumer.presence() == Presence.PRESENT) {
                checkConsumer(consumer.settings(), consumerPath, gate);
            }
        });
    }

    private static void checkConsumer(DeclaredSettings settings, Path path, VersionGate gate) {
        checkSettings(settings, SettingTable.CONSUMER, path, gate);
        for (SettingValue value : SettingValue.findUnsupported(settings, gate.declared())) {
            gate.require(value.fact(), path.child(value.setting()), "The policy " + Messages.quote(value.text()));
        }
    }

    private static void checkSettings(DeclaredSettings settings, SettingTable table, Path parent, VersionGate gate) {
        for (ApiSetting setting : table.settings()) {
            String name = setting.name();
            if (!settings.isSet(name) || settings.isImplied(name)) {
                continue;
            }
            Path path = parent.child(settings.keyOf(name));
            if (!SettingSupport.exists(setting, gate.declared())) {
                gate.report(
                        SettingSupport.firstVersion(setting), path, "The setting " + Messages.quote(path.segment()));
            } else if (setting.type() == ApiSetting.Type.BLOCK) {
                settings.blocks(name).forEach(block -> checkSettings(block, setting.fields(), path, gate));
            } else if (setting.type() == ApiSetting.Type.BLOCKS) {
                path.forEachItem(
                        settings.blocks(name), (block, at) -> checkSettings(block, setting.fields(), at, gate));
            }
        }
    }

    /** Reports a setting that the declared version does not have yet. */
    private record VersionGate(ServerVersion declared, Diagnostics diagnostics) {
        void require(ServerFact feature, Path path) {
            require(feature, path, "The setting " + Messages.quote(path.segment()));
        }

        void require(ServerFact feature, Path path, String subject) {
            if (!feature.isTrueFor(declared)) {
                report(feature.since(), path, subject);
            }
        }

        void report(ServerVersion first, Path path, String subject) {
            String since = first.patch() == 0 ? first.major() + "." + first.minor() : first.toString();
            diagnostics.add(Code.TP107, path, """
                    %s requires nats-server %s or later, but the cluster runs %s.

                    Remove it, or upgrade the servers and update `cluster.server_version`.""", subject, since, declared);
        }
    }
}
