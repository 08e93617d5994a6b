package io.stretchc.application.drill;

import io.stretchc.compiler.resolve.ServerModel;
import io.stretchc.drill.report.Mark;
import java.nio.file.Path;
import java.util.List;

/**
 * Nothing is lost: the routes of the cluster get certificates of another CA, while clients write. This takes three
 * changes, since every server must trust the certificates of all others at any time.
 */
record RotateCaScript() implements DrillScript {
    private static final String OLD = "old";
    private static final String NEW = "new";

    @Override
    public String about(DrillStage stage) {
        return "of the routes";
    }

    @Override
    public void prepare(DrillSession night) throws DrillException {
        if (night.options().networks()) {
            throw new DrillException("The certificates of this drill are valid for 127.0.0.1 only. Leave out `--netns`,"
                    + " which gives every server another address.");
        }
        certificates(night).make(OLD, NEW);
        secure(night, OLD, certificates(night).certificate(OLD));
    }

    @Override
    public void play(DrillSession night) throws DrillException {
        DrillCertificates made = certificates(night);
        night.begin(Mark.Kind.CHANGED);
        secure(night, OLD, made.all());
        converge(night, 0);
        secure(night, NEW, made.all());
        converge(night, 1);
        secure(night, NEW, made.certificate(NEW));
        converge(night, 2);
    }

    private static DrillCertificates certificates(DrillSession night) {
        return new DrillCertificates(night.out().resolve("tls"));
    }

    private static void secure(DrillSession night, String signer, Path trusted) throws DrillException {
        DrillCertificates made = certificates(night);
        night.declared()
                .edit(d -> d.secureRoutes(
                        made.certificate(signer).toString(), made.key(signer).toString(), trusted.toString()));
    }

    /**
     * Carries out a change, and then restarts one server. Existing routes stay open when certificates change, so only a
     * new route shows that the servers trust each other. The server is outside the site of the drill, which by default
     * is the preferred site of leaders.
     */
    private static void converge(DrillSession night, int change) throws DrillException {
        night.planned("converge");
        List<ServerModel> servers = night.topology().backbone().voters().stream()
                .filter(s -> !night.stage().lost().equals(s.site()))
                .toList();
        String server = servers.get(change % servers.size()).name().text();
        night.lab("stop", "stop", server);
        night.lab("start", "start", server);
    }
}
