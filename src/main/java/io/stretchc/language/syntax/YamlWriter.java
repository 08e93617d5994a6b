package io.stretchc.language.syntax;

import java.io.StringWriter;
import org.yaml.snakeyaml.DumperOptions;
import org.yaml.snakeyaml.DumperOptions.FlowStyle;
import org.yaml.snakeyaml.DumperOptions.ScalarStyle;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.Yaml;
import org.yaml.snakeyaml.constructor.SafeConstructor;
import org.yaml.snakeyaml.nodes.MappingNode;
import org.yaml.snakeyaml.nodes.Node;
import org.yaml.snakeyaml.nodes.NodeTuple;
import org.yaml.snakeyaml.nodes.ScalarNode;
import org.yaml.snakeyaml.nodes.SequenceNode;
import org.yaml.snakeyaml.nodes.Tag;
import org.yaml.snakeyaml.representer.Representer;

/** Writes a document as a text from which {@link YamlReader} reads one with the same {@linkplain ContentHash hash}. */
public final class YamlWriter {
    private YamlWriter() {}

    public static String write(SourceDocument document) {
        var loading = new LoaderOptions();
        var dumping = new DumperOptions();
        var text = new StringWriter();
        new Yaml(
                        new SafeConstructor(loading),
                        new Representer(dumping),
                        dumping,
                        loading,
                        new YamlReader.StringOnlyResolver())
                .serialize(convert(document.root()), text);
        return text.toString();
    }

    private static Node convert(SourceNode node) {
        if (node instanceof SourceNode.Mapping mapping) {
            return new MappingNode(
                    Tag.MAP,
                    mapping.entries().stream()
                            .map(entry -> new NodeTuple(convert(entry.key()), convert(entry.value())))
                            .toList(),
                    FlowStyle.BLOCK);
        }
        if (node instanceof SourceNode.Sequence sequence) {
            return new SequenceNode(
                    Tag.SEQ, sequence.items().stream().map(YamlWriter::convert).toList(), FlowStyle.BLOCK);
        }
        var scalar = (SourceNode.Scalar) node;
        return new ScalarNode(
                Tag.STR, scalar.text(), null, null, scalar.plain() ? ScalarStyle.PLAIN : ScalarStyle.DOUBLE_QUOTED);
    }
}
