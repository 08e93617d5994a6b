package io.stretchc.language.syntax;

import com.google.errorprone.annotations.FormatMethod;
import com.google.errorprone.annotations.FormatString;
import io.stretchc.language.diag.Code;
import io.stretchc.language.diag.Diagnostic;
import io.stretchc.language.diag.Result;
import io.stretchc.language.diag.Span;
import io.stretchc.language.syntax.SourceNode.Entry;
import io.stretchc.language.syntax.SourceNode.Mapping;
import io.stretchc.language.syntax.SourceNode.Scalar;
import io.stretchc.language.syntax.SourceNode.Sequence;
import io.stretchc.platform.text.Messages;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.yaml.snakeyaml.DumperOptions.ScalarStyle;
import org.yaml.snakeyaml.nodes.MappingNode;
import org.yaml.snakeyaml.nodes.Node;
import org.yaml.snakeyaml.nodes.NodeTuple;
import org.yaml.snakeyaml.nodes.ScalarNode;
import org.yaml.snakeyaml.nodes.SequenceNode;
import org.yaml.snakeyaml.nodes.Tag;

/**
 * Converts SnakeYAML nodes to {@link SourceNode}s. It applies merge keys, and reports duplicate keys, type tags, and
 * aliases that expand beyond the limits.
 */
final class TreeBuilder {
    /** The largest number of values that a document may expand into. */
    static final int MAX_NODES = 2_000_000;

    private static final String MERGE_KEY = "<<";

    private final String file;
    private final List<Diagnostic> diagnostics = new ArrayList<>();
    /** An alias is the same node object as its anchor, so each is converted only once. */
    private final IdentityHashMap<Node, Converted> convertedNodes = new IdentityHashMap<>();

    private long mergedValueCount;

    /** A converted node, with the number of values that it expands into and their nesting depth. */
    private record Converted(SourceNode node, long size, int depth) {
        static Converted leaf(Scalar scalar) {
            return new Converted(scalar, 1, 0);
        }
    }

    TreeBuilder(String file) {
        this.file = file;
    }

    Result<SourceDocument> build(Node root) {
        Converted converted = convert(root);
        boolean isTooLarge = converted.size > MAX_NODES || mergedValueCount > MAX_NODES;
        if (isTooLarge || converted.depth > YamlReader.MAX_DEPTH) {
            String limit = isTooLarge
                    ? "expand into more than " + Messages.formatNumber(MAX_NODES) + " values"
                    : "nest mappings and lists more than " + YamlReader.MAX_DEPTH + " levels deep";
            report(Code.YM104, span(root), """
                    The aliases in this document %s.

                    Remove the nested anchors, and put shared values in `defaults`.""", limit);
        }
        boolean isRejected = diagnostics.stream().anyMatch(d -> d.code() == Code.YM104);
        return new Result<>(isRejected ? null : new SourceDocument(file, converted.node), diagnostics);
    }

    private Converted convert(Node node) {
        Converted cached = convertedNodes.get(node);
        if (cached != null) {
            return cached;
        }
        var empty = Converted.leaf(emptyScalar(node));
        convertedNodes.put(node, empty); // an anchor inside itself reads as empty and is reported below
        if (node.isTwoStepsConstruction()) {
            report(Code.YM104, span(node), """
                    This value contains itself through an alias.

                    Remove the alias from inside its own anchor.""");
            return empty;
        }
        checkTag(node);
        Converted converted = switch (node.getNodeId()) {
            case mapping -> convertMapping((MappingNode) node);
            case sequence -> convertSequence((SequenceNode) node);
            case scalar, anchor -> Converted.leaf(convertScalar(node));
        };
        convertedNodes.put(node, converted);
        return converted;
    }

    private void checkTag(Node node) {
        Tag tag = node.getTag();
        boolean isImplicit = tag.equals(Tag.STR) || tag.equals(Tag.MAP) || tag.equals(Tag.SEQ);
        if (!isImplicit) {
            report(Code.YM105, span(node), """
                    The YAML tag `%s` is not supported.

                    Remove the tag. To force a string, quote the value.""", tag.getValue().replaceFirst("^" + Tag.PREFIX, "!!"));
        }
    }

    private static Scalar convertScalar(Node node) {
        return node instanceof ScalarNode s
                ? new Scalar(s.getValue(), s.getScalarStyle() == ScalarStyle.PLAIN, span(node))
                : emptyScalar(node);
    }

    private static Scalar emptyScalar(Node node) {
        return new Scalar("", /* plain= */ true, span(node));
    }

    private Converted convertSequence(SequenceNode node) {
        var items = new ArrayList<SourceNode>();
        long size = 1;
        int depth = 0;
        for (Node item : node.getValue()) {
            Converted converted = convert(item);
            items.add(converted.node);
            size = saturatedAdd(size, converted.size);
            depth = Math.max(depth, converted.depth);
        }
        return new Converted(new Sequence(items, span(node)), size, depth + 1);
    }

    private Converted convertMapping(MappingNode node) {
        var own = new LinkedHashMap<String, Entry>();
        var inherited = new LinkedHashMap<String, Entry>();
        @Nullable Scalar firstMerge = null;
        long size = 1;
        int depth = 0;
        for (NodeTuple tuple : node.getValue()) {
            if (!(tuple.getKeyNode() instanceof ScalarNode keyNode)) {
                report(Code.YM103, span(tuple.getKeyNode()), """
                        A key must be a string, not a list or a mapping.

                        Use `key: value`.""");
                continue;
            }
            Scalar key = convertScalar(keyNode);
            Converted value = convert(tuple.getValueNode());
            size = saturatedAdd(size, value.size);
            depth = Math.max(depth, value.depth);
            if (key.plain() && key.text().equals(MERGE_KEY)) {
                if (firstMerge == null) {
                    firstMerge = key;
                } else {
                    reportDuplicateKey(key, firstMerge);
                }
                mergedValueCount = saturatedAdd(mergedValueCount, value.size);
                if (mergedValueCount <= MAX_NODES) { // beyond this limit the document is refused anyway
                    merge(value.node, inherited);
                }
                continue;
            }
            Entry first = own.putIfAbsent(key.text(), new Entry(key, value.node));
            if (first != null) {
                reportDuplicateKey(key, first.key());
            }
        }
        inherited.forEach(own::putIfAbsent);
        return new Converted(new Mapping(List.copyOf(own.values()), span(node)), size, depth + 1);
    }

    private void merge(SourceNode value, Map<String, Entry> into) {
        if (value instanceof Mapping mapping) {
            mapping.entries().forEach(e -> into.putIfAbsent(e.key().text(), e));
        } else if (value instanceof Sequence sequence
                && sequence.items().stream().allMatch(i -> i instanceof Mapping)) {
            sequence.items().forEach(i -> merge(i, into));
        } else {
            report(Code.YM103, value.span(), """
                    `<<` can merge only a mapping or a list of mappings.

                    Use an alias that refers to a mapping.""");
        }
    }

    private void reportDuplicateKey(Scalar key, Scalar first) {
        var related = List.of(new Diagnostic.Related(file, first.span(), "first occurrence"));
        int line = first.span().line();
        diagnostics.add(Diagnostic.of(Code.YM103, file, key.span(), related, """
                Duplicate key `%s`, first set on line %s.

                Remove one of the two.""", key.text(), line));
    }

    @FormatMethod
    private void report(Code code, Span span, @FormatString String text, Object... values) {
        diagnostics.add(Diagnostic.of(code, file, span, List.of(), text, values));
    }

    private static long saturatedAdd(long a, long b) {
        return Math.min(a + b, Integer.MAX_VALUE);
    }

    private static Span span(Node node) {
        Span start = YamlReader.toSpan(node.getStartMark());
        return start.to(YamlReader.toSpan(node.getEndMark()));
    }
}
