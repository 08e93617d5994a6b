package io.stretchc.application.drill;

import io.stretchc.drill.codec.TopologyDraft;
import io.stretchc.drill.random.TopologyChange;
import io.stretchc.drill.report.Mark;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A site is lost with all leaders in it, the cluster goes on without it, and the site comes back.
 *
 * @param word the scenario of the plan for the time without the site
 * @param wayBack the words of the plan for the way back: its scenario, and options besides the site
 * @param draft the change of the topology with which the lab starts; null for none
 * @param saved whether a stream lives only in the site, and comes back from an earlier backup: messages acknowledged after
 *     the backup are lost, as the loss report says
 */
record LossScript(
        String word, List<String> wayBack, @Nullable TopologyChange draft, boolean saved) implements DrillScript {
    private static final long SINCE_MILLIS = 2000;

    @Override
    public String about(DrillStage stage) {
        return "without " + stage.lost()
                + (saved ? ", from a backup" : wayBack.size() > 1 ? ", and back under its old names" : "");
    }

    @Override
    public List<String> streams(DrillStreams all) throws DrillException {
        List<String> names = new ArrayList<>(all.create(saved));
        if (draft == TopologyChange.FIVE_REPLICAS) {
            names.add(TopologyDraft.FIVE);
        }
        return names;
    }

    @Override
    public void play(DrillSession night) throws DrillException {
        String site = night.stage().lost().text();
        night.gather();
        night.warmUp();
        var plan = new ArrayList<>(List.of(word, "--lost", site));
        if (saved) {
            String backups = night.backups().toString();
            plan.addAll(List.of("--backups", backups));
            night.shell().must("backup", night.words(List.of("backup"), "--out", backups));
            DrillShell.pause(SINCE_MILLIS);
        }
        night.killSite();
        if (!night.planned(plan.toArray(String[]::new))) {
            byHand(night, site);
            return;
        }
        DrillShell.pause(DrillSession.AFTER_MILLIS);
        var words = new ArrayList<>(wayBack);
        words.addAll(List.of("--site", site));
        boolean renewed = night.stage().servers().stream()
                .noneMatch(
                        s -> night.topology().backbone().replacements(s.text()).isEmpty());
        if (wayBack.equals(List.of("restore")) && !renewed) {
            words.add("--same-names"); // no new names are declared
        }
        night.back(words.toArray(String[]::new));
    }

    /** Starts the site with its data, which is all that can be done when an absence cannot be bridged. */
    static void byHand(DrillSession night, String site) throws DrillException {
        night.shell().say("nats-server " + night.version() + " cannot bridge an absence: the site is started by hand");
        DrillShell.pause(DrillSession.AFTER_MILLIS);
        night.lab("site back by hand", "start", site);
        night.mark(Mark.Kind.STARTED);
    }
}
