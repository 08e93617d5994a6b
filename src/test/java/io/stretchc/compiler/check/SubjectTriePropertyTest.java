package io.stretchc.compiler.check;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.language.jetstream.SubjectTrie;
import io.stretchc.language.jetstream.Subjects;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** Compares the overlap of subjects with its definition: there is a message subject that both match. */
class SubjectTriePropertyTest {
    /** All message subjects of up to four tokens; a third letter represents every token that no subject names. */
    private static final List<String[]> MESSAGES = split(allSubjects(List.of("a", "b", "c"), 4));

    private static final List<String> SUBJECTS = allSubjects(List.of("a", "b", "*", ">"), 3).stream()
            .filter(Subjects::isValid)
            .toList();

    @Test
    void twoSubjectsOverlapIfAndOnlyIfSomeMessageMatchesBoth() {
        for (String stored : SUBJECTS) {
            var trie = new SubjectTrie<String>();
            trie.add(stored, stored);
            for (String query : SUBJECTS) {
                assertThat(trie.findOverlap(query) != null)
                        .as("%s and %s", stored, query)
                        .isEqualTo(hasCommonMessage(stored, query));
            }
        }
    }

    @Test
    void trieFindsAnOverlapAmongSeveralStoredSubjects() {
        for (long seed = 0; seed < 3_000; seed++) {
            var random = new Random(seed);
            var trie = new SubjectTrie<String>();
            var all = new ArrayList<String>();
            for (int i = 0; i < 5; i++) {
                String subject = SUBJECTS.get(random.nextInt(SUBJECTS.size()));
                if (trie.findOverlap(subject) == null) {
                    trie.add(subject, subject);
                    all.add(subject);
                }
            }
            String query = SUBJECTS.get(random.nextInt(SUBJECTS.size()));
            String found = trie.findOverlap(query);

            assertThat(found != null)
                    .as("seed %d: %s among %s", seed, query, all)
                    .isEqualTo(all.stream().anyMatch(s -> hasCommonMessage(s, query)));
            assertThat(found == null || hasCommonMessage(Objects.requireNonNull(found), query))
                    .isTrue();
        }
    }

    private static boolean hasCommonMessage(String one, String other) {
        String[] firstTokens = one.split("\\.");
        String[] secondTokens = other.split("\\.");
        return MESSAGES.stream().anyMatch(m -> matches(firstTokens, m) && matches(secondTokens, m));
    }

    private static boolean matches(String[] subject, String[] message) {
        for (int i = 0; i < subject.length; i++) {
            if (i >= message.length) {
                return false;
            }
            if (subject[i].equals(">")) {
                return true;
            }
            if (!subject[i].equals("*") && !subject[i].equals(message[i])) {
                return false;
            }
        }
        return subject.length == message.length;
    }

    private static List<String> allSubjects(List<String> tokens, int longest) {
        var all = new ArrayList<String>(tokens);
        List<String> last = tokens;
        for (int length = 2; length <= longest; length++) {
            var next = new ArrayList<String>();
            for (String head : last) {
                tokens.forEach(t -> next.add(head + "." + t));
            }
            all.addAll(next);
            last = next;
        }
        return all;
    }

    private static List<String[]> split(List<String> words) {
        return words.stream().map(w -> w.split("\\.")).toList();
    }
}
