package io.stretchc.recovery.plan.change;

import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.compiler.compile.SettingChange;
import io.stretchc.compiler.compile.StreamEdit;
import io.stretchc.compiler.compile.StreamSettingChange;
import io.stretchc.compiler.compile.StreamSettings;
import io.stretchc.compiler.compile.StreamUpdateRules;
import io.stretchc.language.diag.Messages;
import io.stretchc.language.topology.StreamSpec;
import io.stretchc.recovery.plan.LossEntry;
import io.stretchc.recovery.plan.PlanningContext;
import io.stretchc.recovery.plan.Refusal;
import io.stretchc.recovery.plan.StreamAssessment;
import io.stretchc.recovery.plan.builder.LossReport;
import io.stretchc.recovery.plan.builder.PlanBuilder;
import io.stretchc.recovery.steps.Risk;
import io.stretchc.recovery.steps.ShellWord;
import io.stretchc.recovery.steps.StreamId;
import io.stretchc.release.KnownReleases;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Plans the step that gives one existing stream its declared settings, or finds why no update can. */
final class StreamEditPlanner {
    private final PlanningContext facts;
    private final StreamAssessment stream;
    private final StreamSpec spec;
    private final String config;
    private final List<StreamSettingChange> changes;
    private final List<SettingChange> details;

    /** @param dropped the settings that only the previous topology declared */
    StreamEditPlanner(PlanningContext facts, StreamAssessment stream, StreamSpec spec, List<String> dropped) {
        this.facts = facts;
        this.stream = stream;
        this.spec = spec;
        config = stream.stream().config().json();
        changes = StreamEdit.changes(config, spec, dropped);
        details = changes.stream().flatMap(change -> change.details().stream()).toList();
    }

    /** The reasons why the stream cannot get its declared settings. */
    List<Refusal> refusals() {
        var refusals = new ArrayList<Refusal>();
        details.stream()
                .filter(change -> !StreamUpdateRules.accepts(change, facts.version))
                .forEach(change -> refusals.add(unsupported(change)));
        if (!changes.isEmpty()) {
            StreamUpdateRules.incompatibilities(config, changes).forEach(reason -> refusals.add(incompatible(reason)));
        }
        mirrorDirectConflict().ifPresent(reason -> refusals.add(incompatible(reason)));
        if (spec.replicas() > 1 && config.contains("\"persist_mode\":\"async\"")) {
            refusals.add(incompatible("`persist_mode: async` allows only one replica"));
        }
        return refusals;
    }

    private Refusal unsupported(SettingChange change) {
        boolean newerVersionCan = StreamUpdateRules.accepts(change, KnownReleases.newest());
        return Refusal.of(
                Refusal.Reason.CHANGE,
                """
                The stream `%s` cannot be changed as declared: %s. nats-server %sdoes not make this change to an existing
                stream.

                Declare the value that the stream has%s. Or create a stream with another name, copy the messages into it
                (`sources`), and then delete this one.""",
                stream.id().path(),
                change.told(),
                newerVersionCan ? facts.version + " " : "",
                newerVersionCan
                        ? ", or upgrade first: `stretchc explain --versions` lists the versions that make it"
                        : "");
    }

    private Refusal incompatible(String reason) {
        return Refusal.of(Refusal.Reason.CHANGE, """
                The stream `%s` cannot be changed as declared: %s.

                Declare values that fit together. `nats stream info %s` shows the settings that the stream has.""", stream.id().path(), reason, ShellWord.of(stream.name()));
    }

    /** nats-server ignores the {@code mirror_direct} of an update if it has the origin, and takes its {@code allow_direct}. */
    private Optional<String> mirrorDirectConflict() {
        StreamSpec.Origin mirror = spec.config().mirror();
        if (mirror == null
                || mirror.domain() != null
                || mirror.external() != null
                || changes.stream().noneMatch(change -> change.setting().equals("mirror_direct"))) {
            return Optional.empty();
        }
        return new StreamId(stream.account(), mirror.name())
                .in(facts.snapshot)
                .filter(origin -> new StreamSettings(origin.config().json()).has("allow_direct")
                        != spec.config().mirrorDirect())
                .map(origin -> "`mirror_direct` follows `allow_direct` of the origin " + Messages.of(origin.name())
                        + ", which has to be changed first, with `--target`");
    }

    /** Adds the step, if anything changes, with its entry in the loss report and its warnings. */
    void addTo(PlanBuilder steps, Collection<LossEntry> losses, Collection<String> warnings) {
        if (changes.isEmpty()) {
            return;
        }
        long messages = stream.stream().most(StreamState.Copy::messages);
        long bytes = stream.stream().bytes();
        List<SettingChange> deleting = details.stream()
                .filter(change -> StreamUpdateRules.mayDeleteMessages(change, messages, bytes))
                .toList();
        var reason = new StringBuilder(
                details.stream().map(SettingChange::told).collect(Collectors.joining(", ", "By the topology, ", ".")));
        if (!deleting.isEmpty()) {
            LossEntry loss = LossReport.deletion(stream, deleting, messages, bytes);
            losses.add(loss);
            reason.append(' ').append(loss.why());
            warnings.add(Messages.text(
                    "Messages of the %s that its new settings do not keep are deleted at once.", stream.label()));
        }
        List<SettingChange> permanent =
                details.stream().filter(StreamUpdateRules::isPermanent).toList();
        permanent.forEach(change -> reason.append(' ').append(whyPermanent(change)));
        List<String> disruptions = disruptions();
        warnings.addAll(disruptions);
        if (deleting.isEmpty() && permanent.isEmpty()) {
            Risk risk = disruptions.isEmpty() ? Risk.SAFE : Risk.DISRUPTIVE;
            steps.edit(stream, changes, risk, "give it its former settings again")
                    .because(reason.toString());
        } else {
            steps.edit(stream, changes, Risk.IRREVERSIBLE, null).because(reason.toString());
        }
    }

    private String whyPermanent(SettingChange change) {
        if (!StreamUpdateRules.promotesMirror(change)) {
            return "nats-server never switches " + Messages.of(change.name()) + " off again.";
        }
        String promotion =
                "The mirror becomes an ordinary stream, which takes no more messages from its origin. It cannot"
                        + " become a mirror again.";
        long lag = stream.stream().now().origins().stream()
                .mapToLong(StreamState.Origin::lag)
                .sum();
        return lag == 0
                ? promotion
                : promotion + " It lacks " + Messages.count(lag, "message")
                        + " of its origin now: while the origin is alive, let it copy them first.";
    }

    /** Warnings about changes that publishers or consumers notice. */
    private List<String> disruptions() {
        var warnings = new ArrayList<String>();
        List<String> uncovered = uncoveredSubjects();
        if (!uncovered.isEmpty()) {
            warnings.add(Messages.text("""
                    The %s no longer takes all messages of %s: those that no other stream takes are not stored, and their
                    publishers get an error.""", stream.label(), uncovered));
        }
        List<String> changedSources = changes.stream()
                .filter(change -> change.field().equals("sources")
                        && !change.before().isEmpty()
                        && !change.after().isEmpty())
                .map(StreamSettingChange::setting)
                .toList();
        if (!changedSources.isEmpty()) {
            warnings.add(Messages.text("""
                    The %s may store messages a second time: after the change of %s, nats-server can copy from the start
                    of the origin again.""", stream.label(), changedSources));
        }
        return warnings;
    }

    private List<String> uncoveredSubjects() {
        return changes.stream()
                .filter(change -> change.setting().equals("subjects"))
                .map(StreamSettingChange::newTexts)
                .flatMap(subjects -> stream.stream().config().subjects().stream()
                        .filter(old -> subjects.stream().noneMatch(subject -> covers(subject, old))))
                .toList();
    }

    /** Returns whether each subject that matches the narrow one also matches the wide one. */
    private static boolean covers(String wide, String narrow) {
        return narrow.matches(Stream.of(wide.split("\\.", -1))
                .map(token -> switch (token) {
                    case ">" -> ".+";
                    case "*" -> "[^.>]+";
                    default -> Pattern.quote(token);
                })
                .collect(Collectors.joining("\\.")));
    }
}
