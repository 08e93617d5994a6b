package io.stretchc.cluster.snapshot;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.NavigableSet;
import java.util.Random;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class SequenceSetTest {
    private static final int MAX = 40;

    @Test
    void agreesWithAPlainSet() {
        var random = new Random(1);
        for (int run = 0; run < 500; run++) {
            NavigableSet<Long> first = draw(random);
            NavigableSet<Long> second = draw(random);
            long bound = random.nextInt(MAX);
            SequenceSet set = toSet(first.stream());

            assertThat(set.size()).isEqualTo(first.size());
            assertThat(set.contains(bound)).isEqualTo(first.contains(bound));
            assertThat(set.minus(toSet(second.stream())))
                    .isEqualTo(toSet(first.stream().filter(each -> !second.contains(each))));
            assertThat(set.intersect(toSet(second.stream())))
                    .isEqualTo(toSet(first.stream().filter(second::contains)));
            assertThat(set.upTo(bound)).isEqualTo(toSet(first.headSet(bound, true).stream()));
            assertThat(set.from(bound).stream().boxed()).containsExactlyElementsOf(first.tailSet(bound, true));
        }
    }

    private static NavigableSet<Long> draw(Random random) {
        double density = random.nextDouble();
        return LongStream.range(1, MAX)
                .filter(sequence -> random.nextDouble() < density)
                .boxed()
                .collect(Collectors.toCollection(TreeSet::new));
    }

    private static SequenceSet toSet(Stream<Long> sequences) {
        return SequenceSet.of(sequences.mapToLong(Long::longValue));
    }
}
