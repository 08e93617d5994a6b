package io.stretchc.render.survival;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.stretchc.change.survival.MirroredSurvival;
import io.stretchc.change.survival.SurvivalTable;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.SiteName;
import io.stretchc.platform.json.JsonResult;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.steps.ShellWord;
import io.stretchc.render.Markdown;
import io.stretchc.render.Screen;
import io.stretchc.render.TextLines;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;

/**
 * Renders what mirrored clusters survive: the loss of sites first, then the table of each cluster.
 *
 * @param topologyFile the topology as the suggested commands name it
 */
public record MirroredSurvivalReport(MirroredSurvival survival, String topologyFile) {
    private static final int MAX_NAMED_STREAMS = 6;

    private record Document(
            @JsonProperty("cluster") String cluster,
            @JsonProperty("primary") SiteName primary,
            @JsonProperty("standby") SiteName standby,
            @JsonProperty("unmirrored_streams") List<String> unmirroredStreams,
            @JsonProperty("site_losses") List<SiteLossJson> siteLosses,
            @JsonProperty("clusters") List<ClusterJson> clusters) {}

    private record SiteLossJson(
            @JsonProperty("sites") List<SiteName> sites,
            @JsonProperty("servers") Set<ServerName> servers,
            @JsonProperty("consequence") MirroredSurvival.Consequence consequence,
            @JsonProperty("text") String text,
            @JsonProperty("command") Optional<String> command) {}

    private record ClusterJson(
            @JsonProperty("site") SiteName site,
            @JsonUnwrapped JsonSurvival.Document table) {}

    /** Renders the report for a terminal, with the given rendering of each table. */
    public String toText(Screen screen, BiFunction<SurvivalTable, Screen, String> tableRenderer) {
        var text = new TextLines()
                .add(screen.wrapParagraph(
                        "", "", "Mirrored clusters " + Messages.sanitize(survival.name()) + ": " + describeRoles()));
        for (MirroredSurvival.SiteLoss loss : survival.siteLosses()) {
            text.add("\n" + screen.wrapParagraph("", "", describe(loss)));
            findCommand(loss).ifPresent(command -> text.add("  " + command + "\n"));
        }
        survival.clusters().forEach(cluster -> text.add("\n" + tableRenderer.apply(cluster.table(), screen)));
        return text.add("\n" + screen.wrapParagraph("", "", describeServerRecovery()))
                .toString();
    }

    public String toMarkdown() {
        var text = new TextLines()
                .addLine("# Fault tolerance of the mirrored clusters %s", Markdown.escapeName(survival.name()))
                .add("\n" + Markdown.escapeSentence("Roles: " + describeRoles()) + "\n");
        for (MirroredSurvival.SiteLoss loss : survival.siteLosses()) {
            text.add("\n" + Markdown.escapeSentence(describe(loss)) + "\n");
            findCommand(loss).ifPresent(command -> text.add("\n    " + command + "\n"));
        }
        text.add("\n" + Markdown.escapeSentence(describeServerRecovery()) + "\n");
        survival.clusters().forEach(cluster -> text.add("\n" + MarkdownSurvival.renderAsSection(cluster.table())));
        return text.toString();
    }

    /** Renders the JSON that {@code schema/mirrored-simulate.schema.json} describes. */
    public String toJson() {
        List<SiteLossJson> losses = survival.siteLosses().stream()
                .map(loss -> new SiteLossJson(
                        loss.loss().sites(),
                        loss.loss().servers(),
                        loss.consequence(),
                        describe(loss),
                        findCommand(loss)))
                .toList();
        List<ClusterJson> clusters = survival.clusters().stream()
                .map(cluster -> new ClusterJson(cluster.site(), JsonSurvival.toDocument(cluster.table())))
                .toList();
        return JsonResult.document(new Document(
                survival.name(),
                survival.primary(),
                survival.standby(),
                survival.unmirroredStreams(),
                losses,
                clusters));
    }

    private String describeRoles() {
        return Messages.format(
                "site `%s` is the primary, and site `%s` is the standby.", survival.primary(), survival.standby());
    }

    private String describe(MirroredSurvival.SiteLoss loss) {
        String opening = "Loss of " + Messages.sanitize(SurvivalDescriptions.describeLoss(loss.loss())) + ": ";
        return opening
                + switch (loss.consequence()) {
                    case FAILOVER -> Messages.format("""
                    no stream accepts writes until a failover promotes the mirrors in site `%s`. They lack the messages
                    that were not mirrored yet, and consumers resume at their last saved positions.""", survival.standby()) + describeUnmirrored() + " To fail over:";
                    case NO_STANDBY -> Messages.format("""
                    clients of site `%s` are not affected, but its streams have no mirrors, so no failover is possible.
                    To apply changes before the standby returns, declare the standby lost:""", survival.primary());
                    case NO_QUORUM_LEFT -> Messages.joinLines("""
                    neither site has a meta quorum, so no stream can be promoted or changed. Restore the quorum of one
                    site first.""");
                };
    }

    private String describeUnmirrored() {
        List<String> streams =
                survival.unmirroredStreams().stream().map(Messages::quote).toList();
        return streams.isEmpty()
                ? ""
                : " Streams without a mirror start without their messages: "
                        + Messages.joinAbbreviated(streams, MAX_NAMED_STREAMS, MAX_NAMED_STREAMS) + ".";
    }

    private Optional<String> findCommand(MirroredSurvival.SiteLoss loss) {
        return switch (loss.consequence()) {
            case FAILOVER -> Optional.of(planWithout(survival.primary()));
            case NO_STANDBY -> Optional.of(planWithout(survival.standby()));
            case NO_QUORUM_LEFT -> Optional.empty();
        };
    }

    private String planWithout(SiteName site) {
        return "stretchc plan " + ShellWord.quote(Messages.escapeControls(topologyFile)) + " --lost " + site;
    }

    private static String describeServerRecovery() {
        return "For lost servers within a site, run `stretchc plan TOPOLOGY --in-site SITE --lost SERVER`.";
    }
}
