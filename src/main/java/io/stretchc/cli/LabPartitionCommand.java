package io.stretchc.cli;

import io.stretchc.application.session.Console;
import io.stretchc.driver.process.LocalServer;
import io.stretchc.driver.process.LocalServerException;
import io.stretchc.lab.process.Lab;
import io.stretchc.lab.process.Targets;
import java.util.ArrayList;
import java.util.List;

/** {@code stretchc lab partition}: cuts servers off from each other. */
final class LabPartitionCommand extends LabAction {
    final String help = says("""
            Cut the network between groups of servers: packets vanish, connections stay open.

            Needs a lab that was started with `lab up --netns`. `lab heal` undoes all cuts.

              stretchc lab partition 'emea|us'
              stretchc lab partition 'us_1,us_2|us_3|emea'
            """);

    LabPartitionCommand() {
        super("1..*", "A|B...", "Groups of servers or sites, separated by bars, to cut off from each other.");
    }

    @Override
    void act(Console console, Lab lab, List<String> named) throws LocalServerException {
        var groups = new ArrayList<List<LocalServer>>();
        for (String side : String.join(",", named).split("\\|", -1)) {
            List<LocalServer> group = new Targets(lab.state()).everything(List.of(side));
            if (group.isEmpty()) {
                throw LocalServerException.invalid("A cut needs servers on both sides, as in 'emea|us'.");
            }
            groups.add(group);
        }
        if (groups.size() < 2) {
            throw LocalServerException.invalid("A cut needs two sides with a bar between them, as in 'emea|us'.");
        }
        for (int i = 0; i < groups.size(); i++) {
            for (int j = i + 1; j < groups.size(); j++) {
                lab.partition(groups.get(i), groups.get(j));
            }
        }
        console.println("cut: "
                + String.join(" | ", groups.stream().map(LabAction::names).toList()));
    }
}
