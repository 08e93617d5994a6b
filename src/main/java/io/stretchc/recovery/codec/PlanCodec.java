package io.stretchc.recovery.codec;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.util.DefaultIndenter;
import com.fasterxml.jackson.core.util.DefaultPrettyPrinter;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.stretchc.codec.CanonicalYaml;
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
import io.stretchc.recovery.steps.ShellWord;
import io.stretchc.recovery.steps.Step;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.security.DigestOutputStream;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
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

    private static final String TITLE = "# A plan of stretchc.";

    /** Part of the file format, not a message: a file with another first line is refused. */
    private static final String TITLE_LINE = TITLE + " Its id covers every line below: do not edit it, plan again.\n";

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
        return new Encoded(id, header(formatOf(plan), id) + body.toString(StandardCharsets.UTF_8));
    }

    /**
     * Returns the header as UTF-8. Its length is the same for every plan, so it can be written before the id is known.
     */
    public static byte[] headBytes(String id) {
        return header(FORMAT, id).getBytes(StandardCharsets.UTF_8);
    }

    /** Writes the content as UTF-8, and returns the id, which covers it. */
    public static String content(Plan plan, OutputStream out) {
        MessageDigest digest = Sha256.newDigest();
        try {
            CanonicalYaml.write(MAPPER.toTokens(plan), new DigestOutputStream(out, digest));
            return Sha256.prefixedHex(digest);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static int formatOf(Plan plan) {
        return plan.limits() == null ? FORMAT_WITHOUT_LIMITS : FORMAT;
    }

    private static String header(int format, String id) {
        return TITLE_LINE + "format: " + format + "\nid: \"" + id + "\"\n";
    }

    /** Formats the plan as JSON, with the keys of the YAML file. */
    public String json(Plan plan) {
        return json(plan, id(plan));
    }

    /** Formats the plan as JSON under the given id. A migrated plan keeps the id of its file. */
    public String json(Plan plan, String id) {
        ObjectNode tree = JsonNodeFactory.instance
                .objectNode()
                .put("format", formatOf(plan))
                .put("id", id);
        tree.setAll(MAPPER.toTree(plan));
        var indent = new DefaultIndenter("  ", "\n");
        var printer = new DefaultPrettyPrinter().withArrayIndenter(indent).withObjectIndenter(indent);
        try {
            return MAPPER.writer().with(printer).writeValueAsString(tree) + "\n";
        } catch (JsonProcessingException e) {
            throw new IllegalStateException("a tree can always be written", e);
        }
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
                if (lines.isEmpty() && !line.startsWith(TITLE)) {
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
            validateSteps(plan);
            String id = Sha256.prefixedHex(bodyDigest);
            boolean contentMatches = format < FORMAT_WITHOUT_LIMITS
                    ? plan.limits() == null && hasSameContent(tree, plan)
                    : format == formatOf(plan) && id.equals(id(plan));
            if (reader.isTruncated() || !contentMatches || !header(format, id).equals(headerOf(lines))) {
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

    /** Checks what every plan of the planner has, so that a forged file is refused before it is shown or applied. */
    private static void validateSteps(Plan plan) throws FormatException {
        var ids = new TreeSet<String>();
        for (Step step : plan.steps()) {
            if (!ids.add(step.id().text())) {
                throw new FormatException("two steps have the same ID");
            }
            for (String command : step.byHand().commands()) {
                if (ShellWord.splitLine(command)
                        .filter(w -> w.get(0).equals("nats"))
                        .isEmpty()) {
                    throw new FormatException("an entry of `commands` is not a correctly quoted `nats` command");
                }
            }
        }
        if (plan.pointOfNoReturn() != null
                && !ids.contains(plan.pointOfNoReturn().text())) {
            throw new FormatException("`point_of_no_return` is not one of its steps");
        }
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
                + "; this version reads formats up to " + FORMAT
                + ". If the plan is partly applied, finish it with the version that created it. Otherwise, run"
                + " `stretchc plan` again.");
    }
}
