package io.stretchc.render.status;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.stretchc.change.stop.CatchUp;
import io.stretchc.change.stop.Obstacle;
import io.stretchc.change.stop.StopAnswer;
import io.stretchc.language.topology.ServerName;
import io.stretchc.platform.json.JsonResult;
import io.stretchc.platform.text.Messages;
import io.stretchc.render.Screen;
import io.stretchc.render.TextLines;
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

    public static String renderText(StopAnswer answer, Screen screen) {
        return screen.wrapLines(answer.isSafe() ? renderApproval(answer) : renderRefusal(answer, screen));
    }

    public static String renderText(CatchUp progress) {
        if (!progress.unreachable().isEmpty()) {
            return Messages.quoteAllWithSuffix(progress.unreachable(), " is", " are") + " unreachable";
        }
        if (progress.unknown().isPresent()) {
            return progress.unknown().get();
        }
        if (!progress.notCurrentInMetaGroup().isEmpty()) {
            return Messages.quoteAllWithSuffix(progress.notCurrentInMetaGroup(), " is", " are")
                    + " catching up in the meta group";
        }
        String replicas = progress.current() + " of " + progress.replicas() + " replicas are current";
        return progress.isComplete() ? replicas : replicas + ", " + progress.missingEntries() + " Raft entries behind";
    }

    public static String renderJson(StopAnswer answer) {
        return JsonResult.document(new AnswerDocument(
                answer.cluster(),
                answer.isSafe(),
                answer.servers(),
                answer.snapshotCount(),
                answer.obstacles(),
                answer.stoppable(),
                answer.metaFaultTolerance(),
                answer.streamsWithoutTolerance()));
    }

    public static String renderJson(CatchUp progress) {
        return JsonResult.document(new CatchUpDocument(progress.isComplete(), progress));
    }

    private static String renderApproval(StopAnswer answer) {
        var text = new TextLines()
                .addLine(
                        "yes: %s can be stopped%s now (%s).",
                        answer.servers(), together(answer), describeObservations(answer))
                .addLine("  Fault tolerance of the meta group after the stop: %s.", answer.metaFaultTolerance());
        if (answer.streamsWithoutTolerance() > 0) {
            text.addLine(
                    "  %s [stream|streams] will lose quorum if another replica fails.",
                    answer.streamsWithoutTolerance());
        }
        return text.toString();
    }

    private static String together(StopAnswer answer) {
        return answer.servers().size() > 1 ? " together" : "";
    }

    private static String renderRefusal(StopAnswer answer, Screen screen) {

        var text = new TextLines()
                .addLine(
                        "no: %s cannot be stopped%s now (%s).",
                        answer.servers(), together(answer), describeObservations(answer));
        answer.obstacles().stream()
                .limit(MAX_OBSTACLES)
                .forEach(obstacle -> text.add(screen.wrapParagraph("  - ", "    ", obstacle.text())));
        text.addOmittedCount("  ", answer.obstacles().size() - MAX_OBSTACLES);
        if (!answer.stoppable().isEmpty()) {
            text.addLine("You can stop %s [now|together].", answer.stoppable());
        }
        return text.toString();
    }

    private static String describeObservations(StopAnswer answer) {
        return answer.snapshotCount() == 1 ? "checked once" : "checked " + answer.snapshotCount() + " times";
    }
}
