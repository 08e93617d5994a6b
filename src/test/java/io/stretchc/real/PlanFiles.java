package io.stretchc.real;

import com.fasterxml.jackson.databind.JsonNode;
import io.stretchc.recovery.codec.PlanCodec;
import io.stretchc.recovery.codec.StagedPlanCodec;
import io.stretchc.recovery.plan.Plan;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** Reads plan files. */
public final class PlanFiles {
    private PlanFiles() {}

    /** Returns the hexadecimal digits of the plan's id, as {@code --approve} takes them. */
    static String readId(Path plan) throws IOException {
        return Files.readString(plan).replaceAll("(?s).*\nid: \"sha256:(\\w+)\".*", "$1");
    }

    static Plan read(Path file) throws IOException {
        try (InputStream in = Files.newInputStream(file)) {
            return ((PlanCodec.Reading.Good) new PlanCodec().read(in, 1 << 24)).plan();
        }
    }

    /** Returns the plans of the stages in a file, or its only plan. */
    public static List<Plan> readStages(Path file) throws IOException {
        try (InputStream in = new BufferedInputStream(Files.newInputStream(file))) {
            return StagedPlanCodec.isAtStartOf(in)
                    ? StagedPlanCodec.read(in, 1 << 24).plan().plans()
                    : List.of(read(file));
        }
    }

    static int countReplacements(Path file) throws IOException {
        try (InputStream in = new BufferedInputStream(Files.newInputStream(file))) {
            return StagedPlanCodec.isAtStartOf(in)
                    ? StagedPlanCodec.read(in, 1 << 24).plan().replacements().size()
                    : 0;
        }
    }

    /** Returns the entry of the loss report for a stream, as {@code show} prints it in JSON. */
    static JsonNode readLoss(Path plan, String stream) {
        JsonNode shown = CommandRun.run(Map.of(), "show", plan.toString(), "--format", "json")
                .json();
        return Reports.find(shown.path("losses"), "stream", stream);
    }
}
