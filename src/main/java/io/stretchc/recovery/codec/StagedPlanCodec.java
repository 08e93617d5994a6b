package io.stretchc.recovery.codec;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.stretchc.codec.CanonicalYamlReader;
import io.stretchc.codec.FileLimits;
import io.stretchc.codec.FormatException;
import io.stretchc.codec.KeyPolicy;
import io.stretchc.codec.LineReader;
import io.stretchc.codec.RecordMapper;
import io.stretchc.platform.system.BoundedInput;
import io.stretchc.recovery.stages.Stage;
import io.stretchc.recovery.stages.StagedPlan;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/**
 * Reads and writes the files of plans with stages; see {@code schema/mirrored-plan.schema.json}. They have the header of other
 * plans, with a format number that earlier versions refuse.
 */
public final class StagedPlanCodec {
    /** The format of a plan in which no stage was planned from a forecast. */
    public static final int FORMAT_WITHOUT_FORECASTS = 4;

    public static final int FORMAT = PlanFormat.NEWEST;

    /** The kind of a plan that deploys the whole topology, as for one cluster. */
    public static final String CONVERGE = "converge";

    /** The kind of any other plan. */
    public static final String PARTIAL = "partial";

    private static final RecordMapper MAPPER = new RecordMapper(KeyPolicy.EXPLICIT);
    private static final int HEADER_BYTES = 256;

    /** A valid plan, with the id of its file. */
    public record Saved(StagedPlan plan, String id) {}

    private StagedPlanCodec() {}

    public static PlanCodec.Encoded encode(StagedPlan plan) {
        var body = new ByteArrayOutputStream();
        String id = PlanFormat.writeRecord(plan, body);
        return new PlanCodec.Encoded(id, PlanFormat.header(formatOf(plan), id) + body.toString(StandardCharsets.UTF_8));
    }

    private static int formatOf(StagedPlan plan) {
        return plan.isMirrored() && plan.stages().stream().noneMatch(Stage::isForecast)
                ? FORMAT_WITHOUT_FORECASTS
                : FORMAT;
    }

    /** Formats the plan as JSON, with the keys of the YAML file, and the {@code kind} that pipelines read. */
    public static String json(Saved saved) {
        ObjectNode tree = PlanFormat.recordToTree(saved.plan(), formatOf(saved.plan()), saved.id());
        tree.put("kind", saved.plan().deploysTopology() ? CONVERGE : PARTIAL);
        saved.plan().findLeftOut().ifPresent(leftOut -> PlanFormat.putLeftOut(tree, leftOut));
        return PlanFormat.toJson(PlanFormat.withRepairs(tree, saved.plan().plans()));
    }

    /** Returns whether a stream that supports marks begins with such a plan. It is left where it was. */
    public static boolean isAtStartOf(InputStream in) throws IOException {
        in.mark(HEADER_BYTES);
        List<String> start = new String(in.readNBytes(HEADER_BYTES), StandardCharsets.UTF_8)
                .lines()
                .limit(4)
                .toList();
        in.reset();
        return start.size() == 4
                && List.of("format: " + FORMAT_WITHOUT_FORECASTS, "format: " + FORMAT)
                        .contains(start.get(1))
                && start.get(3).startsWith("operation:");
    }

    /** Reads a plan, and checks that it is as it was written. */
    public static Saved read(InputStream in, int limit) throws IOException {
        var reader = new LineReader(
                new BoundedInput(in, limit - 1L, () -> new FormatException(FileLimits.describeExcess(limit))));
        var lines = new ArrayList<String>();
        for (String line = reader.readLine(); line != null; line = reader.readLine()) {
            if (reader.isTruncated()) {
                throw new FormatException("its last line is cut off");
            }
            lines.add(line);
        }
        StagedPlan plan = MAPPER.read(CanonicalYamlReader.read(lines), StagedPlan.class);
        for (Stage stage : plan.stages()) {
            if (stage.plan() != null) {
                PlanFormat.validateSteps(stage.plan());
            }
        }
        PlanCodec.Encoded expected = encode(plan);
        if (!expected.yaml().lines().toList().equals(lines)) {
            throw new FormatException("it was edited, so its ID no longer matches its content");
        }
        return new Saved(plan, expected.id());
    }
}
