package io.stretchc.cli;

import io.stretchc.application.drill.DrillRun;
import io.stretchc.application.session.Console;
import io.stretchc.application.session.ExitCode;
import io.stretchc.drill.report.DrillReport;
import io.stretchc.driver.process.LocalServerException;
import io.stretchc.language.topology.ServerVersion;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** {@code stretchc drill random}: nights of losses and changes in which anything goes wrong. */
final class DrillRandomCommand extends Command {
    final String help = says("""
            Lose servers or change the cluster, at random and while more goes wrong, and recover.

            The seed decides the streams, the loss or the changes, and the faults, so that the same seed is the
            same night again, on any release. The drill types what `plan`, `apply` and `status` suggest until
            the cluster is whole and as declared, and then reads every replica. Ends with 3 when a night lost a
            message that a survivor held, found no way out, or met a bug.

              stretchc drill random topologies/stretch.yaml --nights 10
              stretchc drill random topologies/stretch.yaml --seed 7 --server-version 2.12.15
            """);
    private final Value<String> file = argument("TOPOLOGY", "Topology file.");
    private final Value<Long> seed = option("--seed S", """
            Seed of the first night; each further night has the next number (default: ${DEFAULT-VALUE}).""", 1L);
    private final Value<Integer> nights = option("--nights N", "Number of nights (default: ${DEFAULT-VALUE}).", 1);
    private final Value<@Nullable ServerVersion> version = parsed("--server-version V", """
            nats-server release to run; fetched if this machine does not have it.""", new VersionOption());
    private final Value<Path> out = option("--out DIR", """
            Directory for the reports, with one for each night (default: ${DEFAULT-VALUE}).""", Path.of("nights"));
    private final DrillPlace place = with(new DrillPlace());

    @Override
    ExitCode run(Console console) throws LocalServerException {
        within(1, 10_000, nights);
        List<DrillReport> reports = new DrillRun(
                        console, DrillPlace.PROGRAM, place.request(null, null, false, 1), file.get(), version.get())
                .nights(seed.get(), nights.get(), out.get());
        return place.show(console, reports);
    }
}
