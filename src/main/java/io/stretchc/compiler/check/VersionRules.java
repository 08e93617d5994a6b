package io.stretchc.compiler.check;

import io.stretchc.compiler.resolve.ClusterModel;
import io.stretchc.compiler.resolve.ResolvedTopology;
import io.stretchc.language.diag.Code;
import io.stretchc.language.diag.Messages;
import io.stretchc.language.diag.Path;
import io.stretchc.language.syntax.Diagnostics;
import io.stretchc.language.topology.ServerVersion;
import io.stretchc.language.topology.StreamSpec;
import io.stretchc.language.topology.Topology;
import io.stretchc.language.topology.UserSpec;
import io.stretchc.release.KnownReleases;
import io.stretchc.release.ServerFact;

/** Checks settings against the declared nats-server version. */
final class VersionRules implements Rule {
    @Override
    public void check(ResolvedTopology topology, Diagnostics found) {
        Topology t = topology.source();
        ServerVersion version = t.cluster().version();
        Path at = Path.ROOT.child("cluster").child("server_version");
        if (version == null) {
            return;
        }
        boolean old = !ServerFact.SUPPORTED.isTrueFor(version);
        if (old || version.major() != 2) {
            String why = old ? "older than " + ServerFact.SUPPORTED.since() : "of another major version";
            String fix = old ? "Upgrade the servers" : "Run nats-server 2";
            found.add(Code.TP106, at, """
                    nats-server %s is not supported: it is %s, and its behaviour when a site is lost is unknown.

                    %s, or declare the version that is really running.""", version, why, fix);
            return;
        }
        KnownReleases.standsFor(version)
                .ifPresent(known -> found.add(Code.TP112, at, """
                        nats-server %s is not known yet; plans treat it as %s, the newest known release before it.

                        Rehearse the recovery on %s before you rely on it, or stay with %s.
                        """, version, known, version, known));
        if (KnownReleases.skips(version)) {
            found.add(Code.TP113, at, """
                    nats-server %s was never released; the releases next to it are %s.

                    Declare the version that is really running; `nats server list` shows it.
                    """, version, KnownReleases.nextTo(version));
        }
        var gate = new Gate(version, found);
        found.document().texts((key, where, text) -> {
            switch (key) {
                case "sync_interval" -> gate.needs(true, ServerFact.SYNC_INTERVAL, where);
                case "handshake_first" -> gate.needs(text.equals("true"), ServerFact.HANDSHAKE_FIRST, where);
                case "nkey_file" ->
                    gate.needs(where.segments().contains("remotes"), ServerFact.LEAF_REMOTE_NKEY, where);
                case "tags" -> {
                    boolean excluding = text.startsWith("!") && where.segments().contains("placements");
                    gate.needs(excluding, ServerFact.EXCLUDING_TAGS, where, "The excluding tag " + Messages.of(text));
                }
                default -> {}
            }
        });
        for (ClusterModel c : topology.clusters()) {
            // earlier servers look for a user named like the nkey and refuse the configuration
            UserSpec user = c.access().userWithoutCredentials();
            String what = "The setting `no_auth_user` with the nkey of a user";
            boolean key = user != null && user.nkey() != null;
            gate.needs(key, ServerFact.NO_AUTH_USER_NKEY, c.base().child("no_auth_user"), what);
        }
        Path.ROOT.child("streams").each(t.streams(), (stream, streamAt) -> stream(stream.config(), streamAt, gate));
    }

    private static void stream(StreamSpec.Config c, Path at, Gate gate) {
        gate.needs(!c.compression().equals("none"), ServerFact.STREAM_SETTINGS_OF_2_10, at.child("compression"));
        gate.needs(c.firstSeq() != null, ServerFact.STREAM_SETTINGS_OF_2_10, at.child("first_seq"));
        gate.needs(c.subjectTransform() != null, ServerFact.STREAM_SETTINGS_OF_2_10, at.child("subject_transform"));
        gate.needs(!c.metadata().isEmpty(), ServerFact.STREAM_SETTINGS_OF_2_10, at.child("metadata"));
        if (c.mirror() != null) {
            origin(c.mirror(), at.child("mirror"), gate);
        }
        at.child("sources").each(c.sources(), (source, sourceAt) -> origin(source, sourceAt, gate));
    }

    private static void origin(StreamSpec.Origin origin, Path at, Gate gate) {
        gate.needs(origin.hasSubjectTransforms(), ServerFact.STREAM_SETTINGS_OF_2_10, at.child("subject_transforms"));
    }

    /** Reports a setting that the declared version does not have yet. */
    private record Gate(ServerVersion declared, Diagnostics found) {
        void needs(boolean used, ServerFact setting, Path at) {
            needs(used, setting, at, "The setting " + Messages.of(at.segment()));
        }

        void needs(boolean used, ServerFact setting, Path at, String what) {
            if (used && !setting.isTrueFor(declared)) {
                ServerVersion first = setting.since();
                String since = first.patch() == 0 ? first.major() + "." + first.minor() : first.toString();
                found.add(Code.TP107, at, """
                        %s needs nats-server %s, but the cluster runs %s.

                        Remove it, or upgrade the servers and raise `cluster.server_version`.""", what, since, declared);
            }
        }
    }
}
