package io.stretchc.application.drill;

import io.stretchc.compiler.resolve.ServerModel;
import io.stretchc.drill.report.Milestone;
import java.nio.file.Path;
import java.util.List;

/**
 * Rotates the CA of the routes under load. Every server must trust the certificates of all others at all times, so this
 * takes three changes: trust both CAs, switch the certificates, and drop the old CA.
 */
record RotateCaScript() implements DrillScript {
    private static final String OLD_CA = "old";
    private static final String NEW_CA = "new";

    @Override
    public String subtitle(DrillTarget target) {
        return "rotation of the CA for routes";
    }

    @Override
    public void prepare(DrillSession session) throws DrillException {
        if (session.options().useNamespaces()) {
            throw new DrillException("This drill does not support `--netns`: its certificates are valid only for"
                    + " 127.0.0.1. Run it without `--netns`.");
        }
        certificates(session).generate(OLD_CA, NEW_CA);
        configureRouteTls(session, OLD_CA, certificates(session).certificate(OLD_CA));
    }

    @Override
    public void run(DrillSession session) throws DrillException {
        DrillCertificates certificates = certificates(session);
        session.warmUpAndMark(Milestone.Kind.CHANGE_STARTED);
        session.progress().begin(DrillPhase.CHANGE, "trust both CAs");
        configureRouteTls(session, OLD_CA, certificates.bundle());
        applyAndRestartOneServer(session, 0);
        session.progress().begin(DrillPhase.CHANGE, "switch to the new certificates");
        configureRouteTls(session, NEW_CA, certificates.bundle());
        applyAndRestartOneServer(session, 1);
        session.progress().begin(DrillPhase.CHANGE, "remove the old CA");
        configureRouteTls(session, NEW_CA, certificates.certificate(NEW_CA));
        applyAndRestartOneServer(session, 2);
    }

    private static DrillCertificates certificates(DrillSession session) {
        return new DrillCertificates(session.outputDirectory().resolve("tls"));
    }

    private static void configureRouteTls(DrillSession session, String signer, Path trusted) throws DrillException {
        DrillCertificates certificates = certificates(session);
        session.topologyFile()
                .edit(d -> d.secureRoutes(
                        certificates.certificate(signer).toString(),
                        certificates.key(signer).toString(),
                        trusted.toString()));
    }

    /**
     * Applies a change, and then restarts one server. Existing routes stay open when certificates change, so only a new
     * route proves that the servers trust each other. The server is outside the target site, which by default has the
     * leaders.
     */
    private static void applyAndRestartOneServer(DrillSession session, int changeIndex) throws DrillException {
        session.planAndApply(DrillPlan.CHANGES);
        List<ServerModel> servers = session.topology().backbone().voters().stream()
                .filter(s -> !session.target().site().equals(s.site()))
                .toList();
        String server = servers.get(changeIndex % servers.size()).name().text();
        session.runLabCommand("stop", "stop", server);
        session.runLabCommand("start", "start", server);
    }
}
