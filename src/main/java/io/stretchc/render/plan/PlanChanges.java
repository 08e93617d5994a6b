package io.stretchc.render.plan;

import io.stretchc.language.topology.ServerName;
import io.stretchc.platform.text.Grouping;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.plan.ConfigurationChange;
import io.stretchc.recovery.plan.ObservedConfiguration.ReportedChange;
import io.stretchc.recovery.plan.Plan;
import io.stretchc.recovery.plan.Scenario;
import io.stretchc.recovery.steps.NameLists;
import io.stretchc.render.plan.PlanChange.Kind;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What a plan adds, changes and deletes. It is derived from the actions of the steps and never from their texts, so
 * plans of earlier versions have it too.
 *
 * @param all one entry for each object and kind of change, ordered by kind and then as in the plan
 * @param settingsWithoutValues the server settings that change, but whose values the plan does not record
 */
public record PlanChanges(List<PlanChange> all, List<String> settingsWithoutValues) {

    public static PlanChanges of(Plan plan) {
        Stream<PlanChange> ofSteps = plan.steps().stream()
                .filter(new IncidentalLeaderMoves(plan).negate())
                .flatMap(step -> step.action().accept(new PlanStepChanges(plan, step)).stream());
        List<PlanChange> changes =
                Stream.concat(findAccountChanges(plan), ofSteps).toList();
        List<PlanChange> merged = Grouping.byKey(changes, change -> List.of(change.kind(), change.subject())).stream()
                .map(PlanChanges::merge)
                .sorted(Comparator.comparing(PlanChange::kind))
                .toList();
        return new PlanChanges(merged, findSettingsWithoutValues(plan));
    }

    long count(Kind kind) {
        return all.stream().filter(change -> change.kind() == kind).count();
    }

    /** Returns the first changes of each kind, so that many changes of one kind do not hide the other kinds. */
    public List<PlanChange> firstOfEachKind(int limit) {
        return Grouping.byKey(rows(), PlanChange::kind).stream()
                .flatMap(changes -> changes.stream().limit(limit))
                .toList();
    }

    /** Servers that have the same changes share a row, unless those fit on one line. */
    private List<PlanChange> rows() {
        return Grouping.byKey(
                        all,
                        change -> change.server() == null || change.details().size() == 1
                                ? change
                                : List.of(change.kind(), change.details()))
                .stream()
                .map(PlanChanges::toRow)
                .toList();
    }

    private static PlanChange toRow(List<PlanChange> changes) {
        PlanChange first = changes.get(0);
        if (changes.size() == 1) {
            return first;
        }
        List<ServerName> servers = changes.stream()
                .flatMap(change -> Stream.ofNullable(change.server()))
                .toList();
        String heading = "on each of " + NameLists.joinAll(servers) + ":";
        return new PlanChange(
                first.kind(),
                Messages.formatCount(servers.size(), "server"),
                Stream.concat(Stream.of(heading), first.details().stream()).toList());
    }

    /** Returns the sentences that follow a list of this many changes: what the list does not show. */
    public List<String> describeUnlisted(int listed) {
        var sentences = new ArrayList<String>();
        int omitted = rows().size() - listed;
        if (omitted > 0) {
            sentences.add(PlanDescriptions.describeOmitted(omitted, "change"));
        }
        if (!settingsWithoutValues.isEmpty()) {
            sentences.add(Messages.format(
                    "Server settings that change, with values not recorded in the plan: %s.", settingsWithoutValues));
        }
        return sentences;
    }

    /** Keeps the last occurrence of a repeated detail, so that the list ends with the final state. */
    private static PlanChange merge(List<PlanChange> changes) {
        var details = new LinkedHashSet<String>();
        changes.stream().flatMap(change -> change.details().stream()).forEach(detail -> {
            details.remove(detail);
            details.add(detail);
        });
        PlanChange first = changes.get(0);
        return new PlanChange(first.kind(), first.subject(), List.copyOf(details), first.server());
    }

    private static Stream<PlanChange> findAccountChanges(Plan plan) {
        return plan.scenario().configurationChanges().stream()
                .filter(change -> change.servers().isEmpty())
                .map(change -> new PlanChange(
                        Kind.CHANGE, Scenario.Converge.ACCOUNTS, List.of(PlanStepChanges.describe(change))));
    }

    private static List<String> findSettingsWithoutValues(Plan plan) {
        if (!(plan.scenario() instanceof Scenario.Converge converge)) {
            return List.of();
        }
        Set<String> recorded = converge.observed().stream()
                .flatMap(configuration -> configuration.changes().stream())
                .map(ReportedChange::setting)
                .collect(Collectors.toCollection(TreeSet::new));
        converge.configurationChanges()
                .forEach(change ->
                        recorded.add(change.servers().isEmpty() ? Scenario.Converge.ACCOUNTS : change.setting()));
        return converge.settings().stream()
                .filter(setting -> !recorded.contains(setting) && !setting.equals(ConfigurationChange.UNNAMED))
                .toList();
    }
}
