package io.stretchc.application.apply;

import io.stretchc.application.session.Console;
import io.stretchc.application.session.LiveTopology;
import io.stretchc.application.session.PlanFile;
import io.stretchc.cluster.status.ShownWord;
import io.stretchc.nats.CredentialsException;
import io.stretchc.platform.system.AtomicFile;
import io.stretchc.recovery.plan.Plan;
import io.stretchc.recovery.run.ApplyFailure;
import io.stretchc.release.Technique;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Finds the topology that a plan was made from, by name and content: at the place that was given, in the working directory, in {@code topologies/}, beside the plan, and where a lab was made from it.
 */
final class PlanTopology {
    private final Console console;
    private final ApplyOptions options;
    private final Plan plan;
    private final boolean begun;
    private @Nullable Path found;

    /**
     * Creates a search.
     *
     * @param begun whether an earlier run has begun the plan; it then goes on, even if the topology has changed since
     */
    PlanTopology(Console console, ApplyOptions options, Plan plan, boolean begun) {
        this.console = console;
        this.options = options;
        this.plan = plan;
        this.begun = begun;
    }

    /** The topology. */
    LiveTopology find() throws ApplyFailure, CredentialsException {
        List<Path> places = places();
        if (places.isEmpty()) {
            throw ApplyFailure.refused("""
                    The topology `%s`, from which the plan was made, was not found. Name it with
                    `--topology`.""", plan.topology().file());
        }
        String made = hash();
        LiveTopology last = null;
        for (Path place : places) {
            LiveTopology read = LiveTopology.load(place.toString(), console, options.connection());
            last = read;
            if (made.isEmpty()
                    ? read.topology().backbone().name().equals(plan.cluster())
                    : read.hash().equals(made)) {
                found = place;
                if (place.equals(copy())) {
                    console.say("The topology has changed since the plan was made. This plan goes on with the copy "
                            + place + ".");
                }
                return withStandbys(read).with(plan.scenario().site());
            }
        }
        boolean other = last != null && !last.topology().backbone().name().equals(plan.cluster());
        throw ApplyFailure.refused(
                """
                The topology `%s` is not the one that the plan was made from: it has changed since then%s. Name the right
                topology with `--topology`, or make the plan again%s""", places.get(0), other ? ", or it describes another cluster" : "", again(places.get(0)));
    }

    /** Adds the derived standby servers of the plan, and gives them configurations; a lab compiles its own. */
    private LiveTopology withStandbys(LiveTopology read) throws ApplyFailure {
        LiveTopology complete = read.withStandbys(PlannedStandbys.of(plan, read.topology()));
        if (complete.localCluster().isEmpty() && !options.dryRun()) {
            PlannedStandbys.writeConfigurations(complete.topology().backbone(), Path.of(options.out()), console);
        }
        return complete;
    }

    /**
     * The hash of the topology that the plan was made from. Plans of format 1 do not have it: until a copy is kept beside
     * such a plan, the name of the cluster decides, and a plan that has not begun is made again and compared in any case.
     */
    private String hash() throws CredentialsException {
        if (!plan.topology().hash().isEmpty() || !begun || !Files.isRegularFile(copy())) {
            return plan.topology().hash();
        }
        return LiveTopology.load(copy().toString(), console, options.connection())
                .hash();
    }

    /** The end of a sentence with the command that makes the plan again, ready to copy. */
    String again(Path topology) {
        var words = new ArrayList<>(plan.scenario().words());
        Technique technique = plan.strategy().technique();
        if (technique != null && technique != Technique.bestOn(plan.version())) {
            words.addAll(List.of("--technique", technique.toString()));
        }
        if (options.backups() != null && plan.scenario().recovers()) {
            words.addAll(List.of("--backups", options.backups()));
        }
        words.add(topology.toString());
        String used = plan.scenario().changesTopology()
                ? ", with `--from` and `--restart` if you used them"
                : plan.scenario().former().isEmpty() ? "" : ", with `--from` as before";
        return used
                + ":\n  stretchc plan "
                + words.stream().map(ShownWord::of).collect(Collectors.joining(" "))
                + options.connection().typed()
                + (options.file().equals("-") ? "" : " -o " + ShownWord.of(options.file()));
    }

    /** The file in which the topology was found. */
    Path place() {
        return java.util.Objects.requireNonNull(found);
    }

    /** Keeps a copy beside the plan: {@code status} may advise to change the topology before the plan is at its end. */
    void keep() {
        Path place = found;
        Path copy = copy();
        if (place == null || options.file().equals("-") || (begun && Files.isRegularFile(copy))) {
            return;
        }
        try {
            AtomicFile.write(copy, Files.readString(place));
        } catch (IOException e) {
            console.say(
                    "The topology cannot be copied to " + copy + ". Do not change it before this plan is at its end.");
        }
    }

    private Path copy() {
        return JournalFile.topologyOf(options.file());
    }

    private List<Path> places() throws CredentialsException {
        List<Path> all = new ArrayList<>(named());
        if (begun && Files.isRegularFile(copy())) {
            all.add(copy());
        }
        return all;
    }

    private List<Path> named() throws CredentialsException {
        if (options.topology() != null) {
            return List.of(Path.of(options.topology()));
        }
        if (plan.topology().file().equals("-")) {
            return List.of();
        }
        var all = new ArrayList<>(PlanFile.topologies(plan, options.file()));
        options.connection().findDefaultLocalCluster(console).ifPresent(lab -> all.add(lab.topologyFile()));
        return all.stream().filter(Files::isRegularFile).distinct().toList();
    }
}
