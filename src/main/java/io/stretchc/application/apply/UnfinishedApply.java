package io.stretchc.application.apply;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.stretchc.application.session.CommandExitException;
import io.stretchc.application.session.Console;
import io.stretchc.application.session.LiveTopology;
import io.stretchc.application.session.PlanFile;
import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.ServerState;
import io.stretchc.cluster.status.DisplayedArgument;
import io.stretchc.cluster.status.NextStep;
import io.stretchc.language.topology.ServerName;
import io.stretchc.platform.json.JsonText;
import io.stretchc.platform.system.AtomicFile;
import io.stretchc.platform.system.Directories;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.codec.PlanCodec;
import io.stretchc.recovery.journal.Progress;
import io.stretchc.recovery.plan.Plan;
import io.stretchc.recovery.run.ApplyFailure;
import io.stretchc.recovery.run.resume.ChangedServers;
import io.stretchc.recovery.run.resume.SuccessorJournal;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Lets {@code status} find the plan that this user last began to apply to a cluster's servers. The record only points to
 * the plan and its journal, which say how far it came. Without the record, {@code status} advises from the cluster alone.
 */
public final class UnfinishedApply {
    private static final Logger LOG = LoggerFactory.getLogger(UnfinishedApply.class);

    private final Console console;
    private final Optional<Path> file;

    public UnfinishedApply(Console console, LiveTopology topology, Path topologyFile) {
        this.console = console;
        this.file = Directories.findState(console.environment())
                .map(state -> state.resolve("applies").resolve(StateKey.ofCluster(topology, topologyFile) + ".json"));
    }

    /** Records a run that is about to change servers. A later run replaces the record. */
    void record(ApplyOptions options, String journal, Path topologyFile, ClusterSnapshot snapshot) {
        ObjectNode fields = JsonNodeFactory.instance
                .objectNode()
                .put("plan", absolute(options.file()))
                .put("journal", absolute(journal))
                .put("resume", formatResume(options, journal, topologyFile));
        ObjectNode loads = fields.putObject("loads");
        snapshot.servers()
                .forEach(server -> loads.putObject(server.name().text())
                        .put("id", server.live().id())
                        .put("loaded_at", server.live().configLoadTime()));
        try {
            if (file.isPresent()) {
                Files.createDirectories(Objects.requireNonNull(file.get().getParent()));
                AtomicFile.write(file.get(), JsonText.toLine(fields));
            }
        } catch (IOException e) {
            LOG.debug("Cannot record the run for status");
        }
    }

    private static String formatResume(ApplyOptions options, String journal, Path topologyFile) {
        return "stretchc apply " + quoted(options.file())
                + (options.journal() == null ? "" : " --journal " + quoted(journal))
                + (options.topology() == null ? "" : " --topology " + quoted(topologyFile.toString()))
                + (Files.isDirectory(Path.of(options.out())) ? " --out " + quoted(options.out()) : "")
                + options.connection().toArguments();
    }

    private static String quoted(String path) {
        return DisplayedArgument.quote(absolute(path));
    }

    private static String absolute(String path) {
        return Path.of(path).toAbsolutePath().normalize().toString();
    }

    /** Deletes the record, once a plan that changes servers has finished. */
    void forget() {
        try {
            if (file.isPresent()) {
                Files.deleteIfExists(file.get());
            }
        } catch (IOException e) {
            LOG.debug("Cannot delete the record of the run; its journal shows that it has finished");
        }
    }

    /**
     * Returns the two ways out of a half-applied plan; none if there is no such plan.
     *
     * @param clusterArguments the topology file and the connection options, quoted for a shell
     */
    public List<NextStep> recommend(ClusterSnapshot snapshot, String clusterArguments) {
        try {
            return file.filter(Files::isRegularFile).isPresent()
                    ? recommend(JsonText.parseOrMissing(Files.readString(file.get())), snapshot, clusterArguments)
                    : List.of();
        } catch (IOException | ApplyFailure | CommandExitException e) {
            LOG.debug("The plan or the journal of the last run cannot be read");
            return List.of();
        }
    }

    private List<NextStep> recommend(JsonNode fields, ClusterSnapshot snapshot, String clusterArguments)
            throws IOException, ApplyFailure {
        String planFile = fields.path("plan").asText();
        Progress progress = JournalFile.readProgress(
                        Path.of(fields.path("journal").asText()))
                .orElse(null);
        if (progress == null || progress.finished().isPresent()) {
            return List.of();
        }
        PlanCodec.Reading.Good saved = PlanFile.read(planFile, console.withoutMessages());
        ChangedServers servers = progress.opened()
                        .filter(opened -> opened.plan().equals(saved.id()))
                        .isPresent()
                ? ChangedServers.of(SuccessorJournal.findCurrentPlan(saved.plan(), progress), progress)
                        .orElse(null)
                : null;
        if (servers == null
                || !servers.isHalfApplied()
                || servers.untouched().stream().anyMatch(server -> hasLoadedSince(server, fields, snapshot))) {
            return List.of();
        }
        String question = Messages.format("Plan %s is half applied.", Plan.shortId(saved.id())) + " "
                + servers.describe(Optional.of(snapshot));
        String condition = progress.stopped().isPresent() ? "once the cause is fixed" : "if it is no longer running";
        RollbackAdvice back = RollbackAdvice.of(servers, JournalFile.topologyCopyPath(planFile));
        return List.of(
                new NextStep(
                                NextStep.Kind.MANUAL,
                                "To resume it " + condition + ", run:",
                                fields.path("resume").asText(),
                                List.of(),
                                null,
                                null)
                        .asChoice(question, "Forward"),
                new NextStep(NextStep.Kind.MANUAL, back.text(), back.command(clusterArguments), List.of(), null, null)
                        .asChoice(question, "Back"));
    }

    /** Somebody else has then worked on the cluster, and the journal no longer describes it. */
    private static boolean hasLoadedSince(ServerName server, JsonNode fields, ClusterSnapshot snapshot) {
        JsonNode recorded = fields.path("loads").path(server.text());
        ServerState.Live live = snapshot.server(server).map(ServerState::live).orElse(null);
        if (live == null || recorded.isMissingNode()) {
            return false;
        }
        String loadedAt = recorded.path("loaded_at").textValue();
        return !live.id().equals(recorded.path("id").asText())
                || (loadedAt != null && live.configLoadTime() != null && !loadedAt.equals(live.configLoadTime()));
    }
}
