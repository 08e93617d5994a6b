package io.stretchc.application.apply;

import io.stretchc.compiler.resolve.FailureScope;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.SiteName;
import io.stretchc.recovery.plan.Scenario;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The options of {@code stretchc plan} that request a scenario again. */
final class ScenarioArguments implements Scenario.Visitor<List<String>> {
    @Override
    public List<String> recover(Scenario.Recover scenario) {
        return List.of("--lost", scenario.site().text());
    }

    @Override
    public List<String> bridge(Scenario.Bridge scenario) {
        return List.of("--unavailable", scenario.site().text());
    }

    @Override
    public List<String> bringBack(Scenario.Return scenario) {
        return List.of("--unavailable", scenario.site().text());
    }

    @Override
    public List<String> restore(Scenario.Restore scenario) {
        return scenario.sameNames()
                ? List.of("--same-names", "--rebuild", scenario.site().text())
                : List.of();
    }

    /** Plain {@code plan} prefers to bring removed servers back under new names. */
    @Override
    public List<String> readmit(Scenario.Readmit scenario) {
        String servers = scenario.servers().stream().map(ServerName::text).collect(Collectors.joining(","));
        return scenario.keepStores() ? List.of("--keep-stores", "--rejoin", servers) : List.of("--rejoin", servers);
    }

    @Override
    public List<String> replace(Scenario.Replace scenario) {
        return withOptions(scenario, "--lost", scenario.server().text());
    }

    /** Only this option passes the servers of {@code --from} to this scenario. */
    @Override
    public List<String> purge(Scenario.Purge scenario) {
        return scenario.former().isEmpty() ? List.of() : List.of("--remove-stale-peers");
    }

    @Override
    public List<String> fallback(Scenario.Fallback scenario) {
        return scenario.options().isEmpty() ? List.of() : withOptions(scenario, "--only", "re-replicate");
    }

    @Override
    public List<String> home(Scenario.Home scenario) {
        return List.of();
    }

    @Override
    public List<String> refill(Scenario.Refill scenario) {
        return List.of();
    }

    @Override
    public List<String> upgrade(Scenario.Upgrade scenario) {
        return scenario.direct()
                ? List.of("--direct", "--upgrade-to", scenario.to().toString())
                : List.of("--upgrade-to", scenario.to().toString());
    }

    @Override
    public List<String> converge(Scenario.Converge scenario) {
        var arguments = new ArrayList<>(scenario.options());
        if (!scenario.reboot().isEmpty()) {
            arguments.add("--reboot");
        }
        if (!scenario.lostServers().isEmpty()) {
            arguments.addAll(List.of(
                    "--lost", FailureScope.encode(scenario.lostServers()).text()));
        }
        return arguments;
    }

    @Override
    public List<String> evacuate(Scenario.Evacuate scenario) {
        return List.of("--drain", FailureScope.encode(scenario.servers()).text());
    }

    @Override
    public List<String> rebalance(Scenario.Rebalance scenario) {
        return scenario.words();
    }

    @Override
    public List<String> start(Scenario.Start scenario) {
        SiteName down = scenario.site();
        return down == null ? List.of() : List.of("--unavailable", down.text());
    }

    @Override
    public List<String> updateHosts(Scenario.UpdateHosts scenario) {
        return List.of();
    }

    private static List<String> withOptions(Scenario scenario, String option, String value) {
        return Stream.concat(Stream.of(option, value), scenario.options().stream())
                .toList();
    }
}
