package io.stretchc.recovery.plan.context;

import io.stretchc.cluster.snapshot.HaltedStream;
import io.stretchc.cluster.status.HaltedStreamAdvice;
import io.stretchc.language.topology.ServerName;
import io.stretchc.platform.text.Messages;
import io.stretchc.platform.text.StreamPath;
import io.stretchc.recovery.plan.PlanResult;
import io.stretchc.recovery.plan.Refusal;
import io.stretchc.recovery.plan.Scenario;
import io.stretchc.recovery.steps.StreamId;
import java.util.List;

/** Decides what helps the replicas that have stopped after a write error: a restart, or for a halted stream no plan. */
public record StoppedReplicas(PlanningContext context) {

    public List<ServerName> serversToRestart() {
        return context.findRunning(server ->
                !HaltedStream.findRestartable(context.snapshot(), server).isEmpty());
    }

    /** Returns the reason for the restart of one of {@link #serversToRestart}. */
    public String explainRestart(ServerName server) {
        var errors = HaltedStream.findRestartable(
                context.snapshot(), context.snapshot().server(server).orElseThrow());
        List<String> streams = errors.stream()
                .map(error -> StreamPath.of(error.account(), error.stream()))
                .distinct()
                .toList();
        return Messages.format(
                "The server has stopped %s after a write error. It reports: %s",
                streams, Messages.sanitizeSentence(errors.get(0).text()));
    }

    /** A change does not compare a halted stream, so it refuses if that is its target, and otherwise says so. */
    public PlanResult qualify(PlanResult.NothingToDo result, Scenario.Converge change) {
        List<StreamId> halted = HaltedStream.in(context.snapshot()).stream()
                .map(stream -> StreamId.of(stream.stream()))
                .filter(change::changes)
                .toList();
        if (halted.isEmpty()) {
            return result;
        }
        return change.partial()
                ? new PlanResult.Refused(refuseHaltedStreams())
                : new PlanResult.NothingToDo(result.why()
                        + Messages.format(
                                " That excludes %s, which [rejects|reject] writes; see `stretchc status`.", halted));
    }

    /** Returns the cause and the way out of each halted stream. */
    public List<Refusal> refuseHaltedStreams() {
        return HaltedStream.in(context.snapshot()).stream()
                .map(HaltedStreamAdvice::new)
                .map(advice -> new Refusal(Refusal.Reason.STREAM_HALTED, advice.describe(), advice.remedy())
                        .withHaltedStream(StreamId.of(advice.halted().stream())))
                .toList();
    }
}
