package io.stretchc.render.diff;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.stretchc.change.diff.ChangeReview;
import io.stretchc.change.diff.ConsumerChange;
import io.stretchc.change.diff.LifecycleChange;
import io.stretchc.change.diff.PermissionChange;
import io.stretchc.change.diff.ServerChange;
import io.stretchc.change.diff.ServerChange.Effect;
import io.stretchc.change.diff.StreamChange;
import io.stretchc.change.diff.TopologyDiff;
import io.stretchc.change.diff.Warning;
import io.stretchc.change.survival.SurvivalTable;
import io.stretchc.compiler.compile.SettingChange;
import io.stretchc.language.diag.Severity;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.ServerVersion;
import io.stretchc.platform.json.JsonResult;
import io.stretchc.recovery.plan.ConsumerDifference;
import io.stretchc.render.survival.JsonSurvival;
import io.stretchc.render.survival.JsonSurvival.LossJson;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Renders the consequences of a topology change as the JSON that {@code schema/diff.schema.json} describes. */
public final class JsonDiff {
    private JsonDiff() {}

    private record Document(
            @JsonProperty("cluster") String cluster,
            @JsonProperty("version") @Nullable ServerVersion version,
            @JsonProperty("different") boolean different,
            @JsonProperty("warnings") List<WarningJson> warnings,
            @JsonProperty("servers") List<ServerJson> servers,
            @JsonProperty("reserves") int standbys,
            @JsonProperty("accounts") List<AccountsJson> accounts,
            @JsonProperty("streams") List<StreamJson> streams,
            @JsonProperty("undeclared_streams") List<String> undeclaredStreams,
            @JsonProperty("lifecycle") List<LifecycleChange> lifecycle,
            @JsonProperty("survival") SurvivalJson survival) {}

    private record WarningJson(
            @JsonProperty("kind") Warning.Kind kind,
            @JsonProperty("severity") String severity,
            @JsonProperty("text") String text,
            @JsonProperty("id") Optional<String> id,
            @JsonProperty("acknowledged") Optional<Boolean> acknowledged,
            @JsonProperty("lines") Optional<List<Integer>> lines,
            @JsonProperty("files") Optional<List<String>> files) {}

    private record ServerJson(
            @JsonProperty("name") ServerName name,
            @JsonProperty("cluster") String cluster,
            @JsonProperty("effect") Effect effect,
            @JsonProperty("former") Optional<ServerName> formerName,
            @JsonProperty("reason") Optional<String> renameReason,
            @JsonProperty("settings") List<ServerSettingJson> settings) {}

    private record AccountsJson(
            @JsonProperty("cluster") String cluster,
            @JsonProperty("settings") List<ServerSettingJson> settings,
            @JsonProperty("permissions") List<PermissionChange> permissions) {}

    private record SettingJson(
            @JsonProperty("name") String name,
            @JsonProperty("change") SettingChange.How change,
            @JsonProperty("before") String before,
            @JsonProperty("after") String after) {}

    private record ServerSettingJson(
            @JsonUnwrapped SettingJson setting,
            @JsonProperty("reloads") boolean reloads,
            @JsonProperty("basis") String basis) {}

    private record StreamJson(
            @JsonProperty("account") String account,
            @JsonProperty("name") String name,
            @JsonProperty("change") StreamChange.Kind change,
            @JsonProperty("replicas") StreamChange.Replicas replicas,
            @JsonProperty("leaving") List<ServerName> leaving,
            @JsonProperty("copies") int newReplicas,
            @JsonProperty("bytes") long bytes,
            @JsonProperty("observed") boolean observed,
            @JsonProperty("settings") List<SettingJson> settings,
            @JsonProperty("consumers") List<ConsumerJson> consumers,
            @JsonProperty("definition") Optional<StreamChange.Definition> definition,
            @JsonProperty("in_site") Optional<StreamChange.InSite> inSite) {}

    private record ConsumerJson(
            @JsonProperty("name") String name,
            @JsonProperty("change") ConsumerDifference.Kind change,
            @JsonProperty("settings") List<SettingJson> settings) {}

    private record SurvivalJson(
            @JsonProperty("before") List<LossJson> before,
            @JsonProperty("after") List<LossJson> after) {}

    public static String render(TopologyDiff diff, ChangeReview review) {
        List<AccountsJson> accounts = diff.accounts().stream()
                .map(a -> new AccountsJson(a.cluster(), toServerSettings(a.settings()), a.permissions()))
                .toList();
        return JsonResult.document(new Document(
                diff.cluster(),
                diff.runningVersion(),
                diff.hasDifferences(),
                diff.warnings().stream()
                        .sorted(Comparator.comparing(Warning::severity))
                        .map(warning -> toWarning(warning, review))
                        .toList(),
                diff.servers().stream().map(JsonDiff::toServer).toList(),
                diff.changedStandbys(),
                accounts,
                diff.streams().stream().map(JsonDiff::toStream).toList(),
                diff.undeclaredStreams(),
                diff.lifecycle(),
                new SurvivalJson(toLosses(diff.tablesBefore()), toLosses(diff.tablesAfter()))));
    }

    private static List<LossJson> toLosses(List<SurvivalTable> tables) {
        return tables.stream()
                .flatMap(table -> JsonSurvival.toLosses(table).stream())
                .toList();
    }

    private static WarningJson toWarning(Warning warning, ChangeReview review) {
        Optional<ChangeReview.Finding> finding = review.find(warning);
        return new WarningJson(
                warning.kind(),
                toWireName(warning.severity()),
                warning.text(),
                finding.map(ChangeReview.Finding::id),
                finding.map(review::isAcknowledged),
                finding.map(found ->
                        found.lines().stream().map(ChangeReview.Line::number).toList()),
                finding.filter(found -> found.lines().stream().anyMatch(ChangeReview.Line::isInherited))
                        .map(found -> found.lines().stream()
                                .map(ChangeReview.Line::file)
                                .toList()));
    }

    private static String toWireName(Severity severity) {
        return switch (severity) {
            case ERROR -> "critical";
            case WARNING -> "warning";
            case HINT -> "info";
        };
    }

    private static ServerJson toServer(ServerChange server) {
        Optional<ServerChange.Former> former = Optional.ofNullable(server.former());
        return new ServerJson(
                server.name(),
                server.cluster(),
                server.effect(),
                former.map(ServerChange.Former::name),
                former.map(ServerChange.Former::reason),
                toServerSettings(server.settings()));
    }

    private static List<ServerSettingJson> toServerSettings(List<ServerChange.ClassifiedChange> settings) {
        return settings.stream()
                .map(s -> new ServerSettingJson(
                        toSetting(s.change()),
                        s.verdict().isReloadable(),
                        s.verdict().basis()))
                .toList();
    }

    private static SettingJson toSetting(SettingChange change) {
        return new SettingJson(change.name(), change.how(), change.before(), change.after());
    }

    private static StreamJson toStream(StreamChange stream) {
        return new StreamJson(
                stream.account(),
                stream.name(),
                stream.kind(),
                stream.replicas(),
                stream.leaving(),
                stream.copies(),
                stream.bytes(),
                stream.observed(),
                stream.settings().stream().map(JsonDiff::toSetting).toList(),
                stream.consumers().stream().map(JsonDiff::toConsumer).toList(),
                Optional.ofNullable(stream.definition()),
                Optional.ofNullable(stream.inSite()));
    }

    private static ConsumerJson toConsumer(ConsumerChange consumer) {
        return new ConsumerJson(
                consumer.name(),
                consumer.kind(),
                consumer.settings().stream().map(JsonDiff::toSetting).toList());
    }
}
