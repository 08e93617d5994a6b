package io.stretchc.render;

import io.stretchc.change.stop.CatchUp;
import io.stretchc.change.stop.StopAnswer;
import io.stretchc.language.diag.Messages;
import io.stretchc.platform.json.JsonResult;

/** Renders whether servers can be stopped, and how far they have caught up after a restart. */
public final class StopView {
    private static final int MOST = 20;

    private StopView() {}

    /** The answer for a person. */
    public static String text(StopAnswer answer, Screen screen) {
        String looks = answer.looks() == 1 ? "checked once" : "checked " + answer.looks() + " times";
        boolean several = answer.servers().size() > 1;
        var text = new TextLines();
        if (answer.yes()) {
            String all = several ? ", all at once" : "";
            Object more = answer.margin() == 0 ? "no" : answer.margin();
            String tight = answer.tight() == 0
                    ? ""
                    : Messages.text(", and %s [stream stops|streams stop] if another replica is lost", answer.tight());
            text.line("""
                    yes: %s can be stopped now%s (%s). After that, the meta group can lose %s more [member|members]%s.
                    """, answer.servers(), all, looks, more, tight);
            return screen.lines(text.toString());
        }
        text.line("no: %s cannot be stopped now%s (%s).", answer.servers(), several ? ", not all at once" : "", looks);
        answer.obstacles().stream().limit(MOST).forEach(o -> text.add(screen.paragraph("  - ", "    ", o.text())));
        text.more("  ", answer.obstacles().size() - MOST);
        if (!answer.atOnce().isEmpty()) {
            text.line("You can stop %s [now|at the same time].", answer.atOnce());
        }
        return screen.lines(text.toString());
    }

    /** The answer as one JSON document. {@code format} increases when readers have to change. */
    public static String json(StopAnswer answer) {
        return JsonResult.text("cluster", answer.cluster(), "ok_to_stop", answer.yes(), "", answer);
    }

    /** How far servers have caught up. */
    public static String text(CatchUp now) {
        if (!now.silent().isEmpty()) {
            return Messages.all(now.silent(), " does", " do") + " not answer";
        }
        if (!now.outside().isEmpty()) {
            return Messages.all(now.outside(), " is", " are") + " not current in the meta group";
        }
        String replicas = now.current() + " of " + now.replicas() + " replicas are current";
        return now.complete() ? replicas : replicas + ", " + now.missing() + " entries are missing";
    }

    /** How far servers have caught up, as one JSON document. */
    public static String json(CatchUp now) {
        return JsonResult.text("caught_up", now.complete(), "", now);
    }
}
