package io.stretchc.driver;

import io.stretchc.language.topology.ServerName;
import io.stretchc.recovery.plan.Plan;
import io.stretchc.recovery.run.Driver;
import io.stretchc.recovery.steps.Action;
import io.stretchc.recovery.steps.ConfigureServer;
import io.stretchc.recovery.steps.RestartServer;
import io.stretchc.recovery.steps.RetagServer;
import io.stretchc.recovery.steps.StartServer;
import io.stretchc.recovery.steps.StopServer;
import io.stretchc.recovery.steps.UpgradeServer;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

/**
 * Asks a person to do what the plan says; the result then shows in the cluster.
 *
 * @param words adds to the words of the plan what it does not know, such as the directory of the configurations
 * @param asked asks a person to do something and to say so; returns whether that was done
 */
public record ManualDriver(Plan plan, UnaryOperator<String> words, Predicate<String> asked) implements Driver {
    private static final String NOW = "DO THIS NOW, by hand: ";

    @Override
    public boolean copies() {
        return false;
    }

    @Override
    public Outcome start(StartServer action) {
        return told(a -> a.equals(action), action.blank() ? " Its store must be empty." : " Its store stays as it is.");
    }

    @Override
    public Outcome stop(StopServer action) {
        return told(a -> a.equals(action), "");
    }

    @Override
    public Outcome restart(RestartServer action, boolean answers) {
        return told(
                byHand(a -> a.equals(action))
                        .orElse("restart the nats-server process of " + action.server() + " on its host"),
                "");
    }

    @Override
    public Outcome upgrade(UpgradeServer action, boolean answers) {
        return told(a -> a.equals(action), "");
    }

    @Override
    public Outcome retag(RetagServer action) {
        return told(a -> a.equals(action), "");
    }

    /** A person who can be asked only brings the file: then {@code apply} reloads the server, and sees whether it refuses. */
    @Override
    public Outcome configure(ConfigureServer action, boolean answers) {
        String whole = byHand(a -> a.equals(action)).orElse("");
        String file = ConfigureServer.withoutReload(whole);
        return !file.equals(whole) && asked.test(NOW + file + ". Then type `done`, and apply reloads the server: ")
                ? new Outcome.Acted("You said that the new file is in place.")
                : told(a -> a.equals(action), "");
    }

    @Override
    public Outcome reload(ServerName server) {
        return told(a -> server.equals(a.retags()), "");
    }

    @Override
    public Outcome copy(ServerName server) {
        return told(a -> a.copies().contains(server), "");
    }

    private Outcome told(Predicate<Action> which, String more) {
        return told(byHand(which).orElse("see the plan"), more);
    }

    private static Outcome told(String what, String more) {
        return new Outcome.ByPerson(NOW + what + "." + more + " apply waits until it sees the result.");
    }

    private Optional<String> byHand(Predicate<Action> which) {
        return plan.steps().stream()
                .filter(s -> which.test(s.action()))
                .findFirst()
                .map(s -> words.apply(s.byHand().expect()));
    }
}
