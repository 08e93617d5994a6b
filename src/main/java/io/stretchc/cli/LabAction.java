package io.stretchc.cli;

import io.stretchc.application.lab.LabCatalog;
import io.stretchc.application.session.Console;
import io.stretchc.application.session.ExitCode;
import io.stretchc.driver.process.LocalServer;
import io.stretchc.driver.process.LocalServerException;
import io.stretchc.lab.process.Lab;
import io.stretchc.lab.process.LabState;
import java.util.ArrayList;
import java.util.List;

/** A command that changes a lab: selects the lab and locks it. */
abstract class LabAction extends Command {
    final LabSelection selection = with(new LabSelection());
    private final Value<List<String>> words;
    private final boolean whole;

    /** A command about servers of a lab. */
    LabAction() {
        this("1..*", "TARGET...", """
                Servers or sites; a site includes those of its arbiters, stand-ins and replacements that run, except for
                `start` and `wipe`.""");
    }

    /**
     * A command with other arguments.
     *
     * @param arity how many arguments it takes; {@code 0..1} for a command about the lab as a whole
     */
    LabAction(String arity, String label, String means) {
        this.words = arguments(arity, label, means);
        this.whole = arity.equals("0..1");
    }

    /** Does it, and says what was done. */
    abstract void act(Console console, Lab lab, List<String> targets) throws LocalServerException;

    @Override
    ExitCode run(Console console) throws LocalServerException {
        LabCatalog labs = LabCatalog.of(console.environment());
        var targets = new ArrayList<>(words.get());
        LabState state = whole ? selection.only(labs, targets) : selection.select(labs, targets);
        try (Lab lab = Lab.open(labs.home(), state.name(), console.environment())) {
            console.waits("the servers of the lab");
            act(console, lab, targets);
            return ExitCode.OK;
        }
    }

    /** Says which servers an action was about; or something else, if none. */
    static void say(Console console, String done, List<LocalServer> servers, String none) {
        console.println(servers.isEmpty() ? none : done + ": " + names(servers));
    }

    static String names(List<LocalServer> servers) {
        return String.join(", ", servers.stream().map(s -> s.name().text()).toList());
    }
}
