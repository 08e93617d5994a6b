package io.stretchc.recovery.codec;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.util.DefaultIndenter;
import com.fasterxml.jackson.core.util.DefaultPrettyPrinter;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.stretchc.codec.CanonicalYaml;
import io.stretchc.codec.FormatException;
import io.stretchc.codec.KeyPolicy;
import io.stretchc.codec.RecordMapper;
import io.stretchc.platform.hash.Sha256;
import io.stretchc.recovery.plan.LeftOut;
import io.stretchc.recovery.plan.Plan;
import io.stretchc.recovery.repair.defects.Defects;
import io.stretchc.recovery.steps.ShellWord;
import io.stretchc.recovery.steps.Step;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.security.DigestOutputStream;
import java.security.MessageDigest;
import java.util.List;
import java.util.TreeSet;

/** What the files of all kinds of plans have in common. */
public final class PlanFormat {
    static final String TITLE = "# A plan of stretchc.";

    /** The newest format of any kind of plan. */
    static final int NEWEST = 5;

    /** Part of the file format, not a message: a file with another first line is refused. */
    private static final String TITLE_LINE = TITLE + " Its id covers every line below: do not edit it, plan again.\n";

    private static final RecordMapper MAPPER = new RecordMapper(KeyPolicy.EXPLICIT);

    private PlanFormat() {}

    /** Writes a plan without its header, and returns its id. */
    public static String writeRecord(Object plan, OutputStream out) {
        MessageDigest digest = Sha256.newDigest();
        try {
            CanonicalYaml.write(MAPPER.toTokens(plan), new DigestOutputStream(out, digest));
            return Sha256.prefixedHex(digest);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    public static String header(int format, String id) {
        return TITLE_LINE + "format: " + format + "\nid: \"" + id + "\"\n";
    }

    public static ObjectNode recordToTree(Object plan, int format, String id) {
        ObjectNode tree =
                JsonNodeFactory.instance.objectNode().put("format", format).put("id", id);
        tree.setAll(MAPPER.toTree(plan));
        return tree;
    }

    /** Adds the repairs that runs of these plans can make. They depend on the program, so no plan file has them. */
    public static ObjectNode withRepairs(ObjectNode tree, List<Plan> plans) {
        ArrayNode repairs = tree.putArray("repairs");
        plans.stream()
                .flatMap(plan -> Defects.summarize(plan).stream())
                .distinct()
                .forEach(repairs::add);
        return tree;
    }

    /** Sets what a plan leaves out, which its file has only if it does not follow from the kind of the plan. */
    static void putLeftOut(ObjectNode tree, LeftOut leftOut) {
        tree.set("left_out", MAPPER.toTree(leftOut));
    }

    public static String toJson(ObjectNode tree) {
        var indent = new DefaultIndenter("  ", "\n");
        var printer = new DefaultPrettyPrinter().withArrayIndenter(indent).withObjectIndenter(indent);
        try {
            return MAPPER.writer().with(printer).writeValueAsString(tree) + "\n";
        } catch (JsonProcessingException e) {
            throw new IllegalStateException("a tree can always be written", e);
        }
    }

    /** Checks what every plan of the planner has, so that a forged file is refused before it is shown or applied. */
    public static void validateSteps(Plan plan) throws FormatException {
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
}
