package io.stretchc.change.diff;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.compiler.compile.SettingChange;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** {@code diff} shows the move of a stream to another account, and fails one that {@code plan} would refuse. */
final class AccountMoveDiffTest {
    private static final String BOTH = """
            { name: APP, users: [{ user: app, password: { env: A } }] },
            { name: OPS, users: [{ user: ops, password: { env: O } }] }""";

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            2.15.4  | APP A                       | OPS A, renamed_from: APP/A                       |
            2.15.4  | APP A                       | OPS A, renamed_from: APP/A; APP A, state: absent |
            2.15.4  | APP A, subjects: [a]; OPS A | OPS B, subjects: [a], renamed_from: APP/A; OPS A |
            2.12.15 | APP A, retention: interest  | OPS A, retention: interest, renamed_from: APP/A  |
            2.12.15 | APP A, storage: memory      | OPS A, storage: memory, renamed_from: APP/A      |
            2.11.17 | APP A                       | OPS A, renamed_from: APP/A                       | set `server_version` to 2.12
            2.15.4  | APP A                       | OPS A, renamed_from: APP/A; APP A                | also declares it as `APP/A`
            2.15.4  | APP A; OPS B, subjects: [A] | OPS A, renamed_from: APP/A                       | overlap those of stream `OPS/B`
            2.15.4  | APP A; APP M, mirror: { name: A } | OPS A, renamed_from: APP/A                 | stream `APP/M` copies it
            """)
    void aStreamMovesUnlessThatIsUnsafe(String version, String before, String after, @Nullable String reason) {
        TopologyDiff diff = Diffs.of(topology(version, BOTH, before), topology(version, BOTH, after), null);

        if (reason == null) {
            assertThat(refusals(diff)).isEmpty();
            assertThat(diff.streams()).singleElement().satisfies(change -> {
                assertThat(change.kind()).isEqualTo(StreamChange.Kind.REPLACED);
                assertThat(change.settings()).contains(SettingChange.changed("account", "APP", "OPS"));
            });
        } else {
            assertThat(refusals(diff)).isNotEmpty().allMatch(text -> text.contains(reason));
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            APP | APP A        | 2.15.4  |
            APP | APP A; APP B | 2.15.4  | still has `B`
            APP | APP A        | 2.14.11 | cannot be removed in this change
            $G  | $G A         | 2.15.4  |
            $G  | $G A; $G B   | 2.15.4  | still has `B`
            $G  | $G A         | 2.14.11 | starts or restarts servers
            """)
    void anAccountIsRemovedOnceAllItsStreamsMove(
            String account, String streams, String version, @Nullable String reason) {
        String declaration = "{ name: %s, users: [{ user: app, password: { env: A } }] }";

        TopologyDiff diff = Diffs.of(
                topology(version, declaration.formatted(account), streams),
                topology("2.15.4", declaration.formatted("OPS"), "OPS A, renamed_from: " + account + "/A"),
                null);

        if (reason == null) {
            assertThat(diff.warnings()).noneMatch(CriticalWarning.class::isInstance);
            assertThat(diff.warnings()).anyMatch(warning -> warning.text().contains("the former account " + account));
        } else {
            assertThat(refusals(diff)).singleElement().asString().contains(reason);
        }
    }

    @Test
    void anAccountWithoutUsersNeedsThePasswordOfTheSystemAccount() {
        String users = "{ name: APP }, { name: OPS, users: [{ user: app, password: { env: A } }] }";
        UnaryOperator<String> withoutPassword = text -> text.replace("{ env: S }", "{ file: sys.conf }");

        TopologyDiff diff = Diffs.of(
                withoutPassword.apply(topology("2.15.4", BOTH, "APP A")),
                withoutPassword.apply(topology("2.15.4", users, "OPS A, renamed_from: APP/A")),
                null);

        assertThat(refusals(diff)).singleElement().asString().contains("Declare the account with a user");
    }

    /** Each stream is its account, its name and its settings. Semicolons separate them. */
    private static String topology(String version, String accounts, String streams) {
        return """
                format: 1
                cluster: { name: C, server_version: %s }
                sites: [{ name: a, servers: [{ name: n1, host: a.example }, { name: n2, host: b.example }, { name: n3, host: c.example }] }]
                accounts: [{ name: SYS, system: true, users: [{ user: sys, password: { env: S } }] }, %s]
                streams: [%s]
                """.formatted(
                        version,
                        accounts.replace("\n", " "),
                        Stream.of(streams.split("; ", -1))
                                .map(stream -> "{ account: " + stream.replaceFirst(" ", ", name: ") + " }")
                                .collect(Collectors.joining(", ")));
    }

    private static List<String> refusals(TopologyDiff diff) {
        return diff.warnings().stream()
                .filter(RefusedChange.class::isInstance)
                .map(Warning::text)
                .toList();
    }
}
