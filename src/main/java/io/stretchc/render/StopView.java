package io.stretchc.render;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.stretchc.change.stop.CatchUp;
import io.stretchc.change.stop.Obstacle;
import io.stretchc.change.stop.StopAnswer;
import io.stretchc.language.diag.Messages;
import io.stretchc.language.topology.ServerName;
import io.stretchc.platform.json.JsonResult;
import java.util.List;

/**
 * Renders the results of {@code ok-to-stop}: whether servers can be stopped, and how far restarted ones have caught up.
 */
public final class StopView {
    private static final int MAX_OBSTACLES = 20;

    private StopView() {}

    private record AnswerDocument(
            @JsonProperty("cluster") String cluster,
            @JsonProperty("ok_to_stop") boolean okToStop,
            @JsonProperty("servers") List<ServerName> servers,
            @JsonProperty("looks") int observations,
            @JsonProperty("obstacles") List<Obstacle> obstacles,
            @JsonProperty("at_once") List<ServerName> stoppableAtOnce,
            @JsonProperty("margin") int metaFaultTolerance,
            @JsonProperty("tight_streams") int streamsWithoutFaultTolerance) {}

    private record CatchUpDocument(
            @JsonProperty("caught_up") boolean caughtUp,
            @JsonUnwrapped CatchUp progress) {}

    public static String text(StopAnswer answer, Screen screen) {
        return screen.lines(answer.yes() ? renderApproval(answer) : renderRefusal(answer, screen));
    }

    public static String text(CatchUp progress) {
        if (!progress.silent().isEmpty()) {
            return Messages.all(progress.silent(), " does", " do") + " not answer";
        }
        if (!progress.outside().isEmpty()) {
            return Messages.all(progress.outside(), " is", " are") + " not current in the meta group";
        }
        String replicas = progress.current() + " of " + progress.replicas() + " replicas are current";
        return progress.complete() ? replicas : replicas + ", " + progress.missing() + " entries are missing";
    }

    public static String json(StopAnswer answer) {
        return JsonResult.document(new AnswerDocument(
                answer.cluster(),
                answer.yes(),
                answer.servers(),
                answer.looks(),
                answer.obstacles(),
                answer.atOnce(),
                answer.margin(),
                answer.tight()));
    }

    public static String json(CatchUp progress) {
        return JsonResult.document(new CatchUpDocument(progress.complete(), progress));
    }

    private static String renderApproval(StopAnswer answer) {
        String atOnce = answer.servers().size() > 1 ? ", all at once" : "";
        // A number, not its text, so that it selects the singular or the plural.
        Object faultTolerance = answer.margin() == 0 ? "no" : answer.margin();
        String streamsAtRisk = answer.tight() == 0
                ? ""
                : Messages.text(", and %s [stream stops|streams stop] if another replica is lost", answer.tight());
        return Messages.text(
                        "yes: %s can be stopped now%s (%s). After that, the meta group can lose %s more [member|members]%s.",
                        answer.servers(), atOnce, describeObservations(answer), faultTolerance, streamsAtRisk)
                + "\n";
    }

    private static String renderRefusal(StopAnswer answer, Screen screen) {
        String atOnce = answer.servers().size() > 1 ? ", not all at once" : "";
        var text = new TextLines()
                .line("no: %s cannot be stopped now%s (%s).", answer.servers(), atOnce, describeObservations(answer));
        answer.obstacles().stream()
                .limit(MAX_OBSTACLES)
                .forEach(obstacle -> text.add(screen.paragraph("  - ", "    ", obstacle.text())));
        text.addOmittedCount("  ", answer.obstacles().size() - MAX_OBSTACLES);
        if (!answer.atOnce().isEmpty()) {
            text.line("You can stop %s [now|at the same time].", answer.atOnce());
        }
        return text.toString();
    }

    private static String describeObservations(StopAnswer answer) {
        return answer.looks() == 1 ? "checked once" : "checked " + answer.looks() + " times";
    }
}
