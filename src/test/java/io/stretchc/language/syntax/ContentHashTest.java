package io.stretchc.language.syntax;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.Topologies;
import io.stretchc.language.syntax.SourceNode.Entry;
import io.stretchc.language.syntax.SourceNode.Mapping;
import io.stretchc.language.syntax.SourceNode.Scalar;
import io.stretchc.language.syntax.SourceNode.Sequence;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ContentHashTest {
    private static final String TEXT = """
            format: 1
            cluster: { name: C, domain: "hub" }
            sites:
              - name: us
                servers:
                  - { name: us_1, port: 4222, tags: [a, b] }
                  - { name: us_2, port: 4223, tags: [a, b] }
            """;

    @ParameterizedTest
    @ValueSource(strings = {"# A comment\n" + TEXT + "\n# the end\n", """
                # keys in another order, other quotes, blank lines

                sites:
                - servers:
                  - tags: ["a", 'b'] # comment
                    port: 4222
                    name: us_1
                  - {port: 4223, name: us_2, tags: [a,b]}
                  name: "us"
                cluster:
                    domain: hub
                    name: >-
                      C
                format: 1
                """, """
                format: 1
                cluster: { name: C, domain: hub }
                sites:
                  - name: us
                    servers:
                      - &one { name: us_1, port: 4222, tags: &tags [a, b] }
                      - { <<: *one, name: us_2, port: 4223 }
                """, """
                {"format": 1, "cluster": {"name": "C", "domain": "hub"}, "sites": [{"name": "us", "servers": [
                  {"name": "us_1", "port": 4222, "tags": ["a", "b"]}, {"name": "us_2", "port": 4223, "tags": ["a", "b"]}]}]}
                """})
    void formattingDoesNotChangeTheHash(String text) {
        assertThat(hash(text)).isEqualTo(hash(TEXT));
    }

    @ParameterizedTest
    @CsvSource({
        "'1', '\"1\"'",
        "'true', '\"true\"'",
        "'', '\"\"'",
        "'', '{}'",
        "'', '[]'",
        "'{}', '[]'",
        "a, [a]",
        "1, 1.0"
    })
    void differentValuesHaveDifferentHashes(String one, String other) {
        assertThat(hash("a: " + one)).isNotEqualTo(hash("a: " + other));
    }

    @Test
    void boundariesBetweenValuesAffectTheHash() {
        List<String> texts = List.of(
                "{a: b, c: d}",
                "{a: {b: c}, d: 1}",
                "{a: bc, d: 1}",
                "{ab: c, d: 1}",
                "[ab, c]",
                "[a, bc]",
                "[[a], bc]",
                "[[a, bc]]",
                "{a: \"t1:b\"}",
                "{a: b}");

        assertThat(texts.stream().map(ContentHashTest::hash).distinct()).hasSameSizeAs(texts);
    }

    @Test
    void changingAnyKeyValueOrListOrderChangesTheHash() throws IOException {
        SourceNode root = Topologies.document(Files.readString(Path.of("topologies/stretch.yaml")))
                .root();
        List<SourceNode> changed = mutationsOf(root);
        var hashes = new HashSet<String>();

        hashes.add(ContentHash.of(root));
        changed.forEach(c -> hashes.add(ContentHash.of(c)));

        assertThat(changed).hasSizeGreaterThan(500);
        assertThat(hashes).hasSize(changed.size() + 1);
    }

    /** Update a hash when you edit its topology. If all hashes change, the plan format needs a new version. */
    @ParameterizedTest
    @CsvSource({
        "cross-region.yaml, sha256:68b400b29684685d7d7753693b1f4aca17862eb40d16cfc18dadbd059edb43d2",
        "leaf.yaml, sha256:6e9789f61e61b1d8eda84c4211aef602113049ff59ea80449e286c247237f772",
        "mirrored.yaml, sha256:281f16a8f338a0ccf0099ba54502f86d6272dab9cbfd68612f75064ab74f4a35",
        "production.yaml, sha256:791345a96297bb31e41e3184e4687c08d33abda8e4654e6b92d2d21c6a84a289",
        "stretch.yaml, sha256:dafea5bd6a177c8debeaf494cf0df5e26909e484159bf3dad7b781a4b49c7914",
        "super-cluster.yaml, sha256:75650bea0ffb9dc3a6c3d8e91eecb7327eb0dac8f5bc5a75ceb1dbf9fa0ae4d0",
        "three-site.yaml, sha256:d4ba04cb12f5f9c7352160b80853a38dfde32811f2f9f4c2792edf894ea21b9a"
    })
    void hashOfAPublishedTopologyIsStable(String file, String hash) throws IOException {
        assertThat(hash(Files.readString(Path.of("topologies", file)))).isEqualTo(hash);
    }

    @Test
    void everyPublishedTopologyHasAPinnedHash() throws IOException {
        try (Stream<Path> all = Files.list(Path.of("topologies"))) {
            assertThat(all).hasSize(7);
        }
    }

    private static String hash(String yaml) {
        return Topologies.document(yaml).hash();
    }

    /** Returns all trees that differ from this one in a single place. */
    private static List<SourceNode> mutationsOf(SourceNode node) {
        var all = new ArrayList<SourceNode>();
        if (node instanceof Mapping mapping) {
            for (int i = 0; i < mapping.entries().size(); i++) {
                Entry entry = mapping.entries().get(i);
                all.add(withEntry(mapping, i, new Entry(mutate(entry.key()), entry.value())));
                all.add(withoutEntry(mapping, i));
                for (SourceNode value : mutationsOf(entry.value())) {
                    all.add(withEntry(mapping, i, new Entry(entry.key(), value)));
                }
            }
        } else if (node instanceof Sequence sequence) {
            for (int i = 0; i < sequence.items().size(); i++) {
                var fewer = new ArrayList<>(sequence.items());
                fewer.remove(i);
                all.add(new Sequence(fewer, sequence.span()));
                for (SourceNode item : mutationsOf(sequence.items().get(i))) {
                    var items = new ArrayList<>(sequence.items());
                    items.set(i, item);
                    all.add(new Sequence(items, sequence.span()));
                }
            }
            if (sequence.items().size() > 1) {
                var reversed = new ArrayList<>(sequence.items());
                Collections.reverse(reversed);
                all.add(new Sequence(reversed, sequence.span()));
            }
        } else {
            all.add(mutate((Scalar) node));
        }
        return all;
    }

    private static Scalar mutate(Scalar scalar) {
        return new Scalar(scalar.text() + "x", /* plain= */ false, scalar.span());
    }

    private static Mapping withEntry(Mapping mapping, int i, Entry entry) {
        var entries = new ArrayList<>(mapping.entries());
        entries.set(i, entry);
        return new Mapping(entries, mapping.span());
    }

    private static Mapping withoutEntry(Mapping mapping, int i) {
        var entries = new ArrayList<>(mapping.entries());
        entries.remove(i);
        return new Mapping(entries, mapping.span());
    }
}
