package io.stretchc.recovery.codec;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.stretchc.codec.CanonicalYamlReader;
import io.stretchc.codec.FileLimits;
import io.stretchc.codec.FormatException;
import io.stretchc.codec.KeyPolicy;
import io.stretchc.codec.LineReader;
import io.stretchc.codec.RecordMapper;
import io.stretchc.platform.hash.Sha256;
import io.stretchc.platform.system.BoundedInput;
import io.stretchc.recovery.codec.InvalidPlanException.Defect;
import io.stretchc.recovery.plan.Plan;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Reads and writes plan files; see {@code schema/plan.schema.json}. The same plan always has the same bytes. Its id is
 * the hash of the text below the header, so a plan that was edited by hand no longer matches the id that was approved.
 */
public final class PlanCodec {
    public static final int FORMAT = 3;

    /** The last format without limits. It differs from the current one in nothing else. */
    private static final int FORMAT_WITHOUT_LIMITS = 2;

    /** The placeholder in the header until the id is known. */
    public static final String UNKNOWN_ID = "sha256:" + "0".repeat(64);

    /** The header has three lines: title, format and id. */
    private static final int HEADER_LINES = 3;

    private static final RecordMapper MAPPER = new RecordMapper(KeyPolicy.EXPLICIT);
    private static final Pattern FORMAT_LINE = Pattern.compile("format: ([1-9][0-9]{0,8})");

    /** The text of a plan file, and the id in its header. */
    public record Encoded(String id, String yaml) {}
    /** The result of reading a file. */
    public sealed interface Reading {
        /** A valid plan, with the id of its file. */
        record Good(Plan plan, String id) implements Reading {}

        /** An invalid plan. The reason is a complete message, with the remedy. */
        record Bad(String reason) implements Reading {}

        /** A plan that a newer stretchc wrote, in a format unknown to this one. */
        record OtherFormat(String reason) implements Reading {}
    }

    /** The plan's id: {@code sha256:} and the hash of its canonical content. */
    public String id(Plan plan) {
        return content(plan, OutputStream.nullOutputStream());
    }

    public String yaml(Plan plan) {
        return encode(plan).yaml();
    }

    /** Returns the YAML together with the id, which serializes a large plan once instead of twice. */
    public Encoded encode(Plan plan) {
        var body = new ByteArrayOutputStream();
        String id = content(plan, body);
        return new Encoded(id, PlanFormat.header(formatOf(plan), id) + body.toString(StandardCharsets.UTF_8));
    }

    /**
     * Returns the header as UTF-8. Its length is the same for every plan, so it can be written before the id is known.
     */
    public static byte[] headBytes(String id) {
        return PlanFormat.header(FORMAT, id).getBytes(StandardCharsets.UTF_8);
    }

    /** Writes the content as UTF-8, and returns the id, which covers it. */
    public static String content(Plan plan, OutputStream out) {
        return PlanFormat.writeRecord(plan, out);
    }

    private static int formatOf(Plan plan) {
        return plan.limits() == null ? FORMAT_WITHOUT_LIMITS : FORMAT;
    }

    /** Formats the plan as JSON, with the keys of the YAML file and the repairs that it can make. */
    public String json(Plan plan) {
        return json(plan, id(plan));
    }

    /** Formats the plan as JSON under the given id. A migrated plan keeps the id of its file. */
    public String json(Plan plan, String id) {
        ObjectNode tree = PlanFormat.recordToTree(plan, formatOf(plan), id);
        plan.findLeftOut().ifPresent(leftOut -> PlanFormat.putLeftOut(tree, leftOut));
        return PlanFormat.toJson(PlanFormat.withRepairs(tree, List.of(plan)));
    }

    /**
     * Reads a plan from YAML.
     *
     * @param limit the greatest number of bytes to read
     */
    public Reading read(InputStream in, int limit) throws IOException {
        try {
            return decode(in, limit);
        } catch (InvalidPlanException e) {
            return new Reading.Bad(
                    "The file is not a valid plan: " + e.getMessage() + ". Create a new plan with `stretchc plan`.");
        }
    }

    /** Does the same as {@link #read}, but throws instead of returning {@link Reading.Bad}. */
    Reading decode(InputStream in, int limit) throws IOException, InvalidPlanException {
        var bounded = new BoundedInput(in, limit - 1L, () -> new FormatException(FileLimits.describeExcess(limit)));
        var reader = new LineReader(bounded);
        var lines = new ArrayList<String>();
        MessageDigest bodyDigest = Sha256.newDigest();
        int format = FORMAT;
        try {
            for (String line = reader.readLine(); line != null; line = reader.readLine()) {
                if (lines.isEmpty() && !line.startsWith(PlanFormat.TITLE)) {
                    throw new InvalidPlanException(Defect.NOT_A_PLAN, "the plan header is missing");
                }
                if (lines.size() == 1) {
                    format = format(line).orElse(FORMAT);
                    if (format > FORMAT) {
                        return otherFormat(format);
                    }
                }
                lines.add(line);
                if (lines.size() > HEADER_LINES) {
                    bodyDigest.update(line.getBytes(StandardCharsets.UTF_8));
                    bodyDigest.update((byte) '\n');
                }
            }
        } catch (FormatException e) {
            if (bounded.isExceeded()) {
                throw new InvalidPlanException(Defect.TOO_LARGE, String.valueOf(e.getMessage()));
            }
            throw new InvalidPlanException(
                    Defect.UNREADABLE_LINE, "line " + (lines.size() + 1) + " cannot be read: " + e.getMessage());
        }
        try {
            ObjectNode tree = CanonicalYamlReader.read(lines);
            OlderPlans.migrate(format, tree);
            Plan plan = MAPPER.read(tree, Plan.class);
            PlanFormat.validateSteps(plan);
            String id = Sha256.prefixedHex(bodyDigest);
            boolean contentMatches = format < FORMAT_WITHOUT_LIMITS
                    ? plan.limits() == null && hasSameContent(tree, plan)
                    : format == formatOf(plan) && id.equals(id(plan));
            if (reader.isTruncated()
                    || !contentMatches
                    || !PlanFormat.header(format, id).equals(headerOf(lines))) {
                throw new InvalidPlanException(Defect.EDITED, "it was edited, so its ID no longer matches its content");
            }
            return new Reading.Good(plan, id);
        } catch (FormatException e) {
            throw new InvalidPlanException(Defect.MALFORMED, String.valueOf(e.getMessage()));
        }
    }

    private static String headerOf(List<String> lines) {
        return String.join("\n", lines.subList(0, HEADER_LINES)) + "\n";
    }

    /** Returns whether the plan holds everything in its file, so that what is shown is what was approved. */
    private static boolean hasSameContent(ObjectNode file, Plan plan) throws FormatException {
        // Both sides are parsed from text, so that equal numbers are nodes of the same type.
        JsonNode stored = MAPPER.parseObject(file.toString()).without(List.of("format", "id"));
        return stored.equals(MAPPER.parseObject(MAPPER.toTree(plan).toString()));
    }

    /** Parses the second line of the header, so that nothing else of an unknown format has to be read. */
    private static Optional<Integer> format(String line) {
        Matcher format = FORMAT_LINE.matcher(line);
        return format.matches() ? Optional.of(Integer.valueOf(format.group(1))) : Optional.empty();
    }

    private static Reading otherFormat(int format) {
        return new Reading.OtherFormat("A newer stretchc created this plan in format " + format
                + "; this version reads formats up to " + PlanFormat.NEWEST
                + ". If the plan is partly applied, finish it with the version that created it. Otherwise, run"
                + " `stretchc plan` again.");
    }
}
