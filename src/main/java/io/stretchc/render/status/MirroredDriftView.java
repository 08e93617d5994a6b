package io.stretchc.render.status;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.databind.JsonNode;
import io.stretchc.change.diff.ChangeReview;
import io.stretchc.change.diff.TopologyDiff;
import io.stretchc.language.topology.SiteName;
import io.stretchc.platform.json.JsonResult;
import io.stretchc.platform.json.JsonText;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.mirroring.status.MirroringProblem;
import io.stretchc.render.Markdown;
import io.stretchc.render.Screen;
import io.stretchc.render.TextLines;
import io.stretchc.render.diff.DiffBaseline;
import io.stretchc.render.diff.JsonDiff;
import io.stretchc.render.diff.MarkdownDiff;
import io.stretchc.render.diff.TextDiff;
import java.util.List;
import java.util.SortedMap;

/**
 * The drift of mirrored clusters: that of each reachable site in its role, and that of the mirroring.
 *
 * @param mirroring the differences that no comparison of a single site shows
 */
public record MirroredDriftView(
        String cluster, SortedMap<SiteName, TopologyDiff> sites, List<MirroringProblem> mirroring) {
    private static final String NO_DRIFT = "The roles, the mirrors and the copies of the consumers match the topology.";

    private record Document(
            @JsonProperty("cluster") String cluster,
            @JsonProperty("different") boolean different,
            @JsonProperty("mirroring") List<JsonMirroredStatus.ProblemJson> mirroring,
            @JsonProperty("sites") List<SiteJson> sites) {}

    private record SiteJson(
            @JsonProperty("name") SiteName name,
            @JsonProperty("drift") JsonNode drift) {}

    public boolean hasDifferences() {
        return !mirroring.isEmpty() || sites.values().stream().anyMatch(TopologyDiff::hasDifferences);
    }

    public String renderText(Screen screen) {
        var text = new TextLines();
        sites.values()
                .forEach(diff ->
                        text.add(TextDiff.render(diff, ChangeReview.NONE, DiffBaseline.LIVE_CLUSTER, screen) + "\n"));
        text.addLine("Mirroring of %s", Messages.sanitize(cluster));
        describeMirroring().forEach(item -> text.add(screen.wrapParagraph("  - ", "    ", item)));
        return text.toString();
    }

    public String renderMarkdown(String topologyFile) {
        var text = new TextLines()
                .addLine("## Drift of the mirroring of %s", Markdown.escapeName(cluster))
                .add("\n");
        describeMirroring().forEach(item -> text.add("- " + Markdown.escapeSentence(item) + "\n"));
        sites.values()
                .forEach(diff -> text.add(
                        "\n" + MarkdownDiff.render(diff, ChangeReview.NONE, DiffBaseline.LIVE_CLUSTER, topologyFile)));
        return text.toString();
    }

    private List<String> describeMirroring() {
        return mirroring.isEmpty() ? List.of(NO_DRIFT) : TextMirroredStatus.describe(mirroring);
    }

    /** Renders the JSON that {@code schema/mirrored-drift.schema.json} describes. */
    public String renderJson() {
        return JsonResult.document(new Document(
                cluster,
                hasDifferences(),
                mirroring.stream().map(JsonMirroredStatus.ProblemJson::of).toList(),
                sites.entrySet().stream()
                        .map(site -> new SiteJson(
                                site.getKey(),
                                JsonText.parseOrMissing(JsonDiff.render(site.getValue(), ChangeReview.NONE))))
                        .toList()));
    }
}
