package io.stretchc.compiler.conf;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Map;
import org.assertj.core.api.AbstractThrowableAssert;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** {@code ConfigDigestIT} shows that real servers parse configurations the same way. */
class ConfReaderTest {
    private static final Map<String, String> FILES = Map.of(
            "etc/accounts.conf", "accounts { APP { users: [ { user: a, password: $SECRET } ] } }",
            "etc/loop.conf", "include loop2.conf",
            "etc/loop2.conf", "debug: true\ninclude 'loop.conf'");

    private static ConfBlock read(String text) throws ConfException {
        return new ConfReader(FILES::get, Map.of("PORT", "4333", "LOOP", "$LOOP")::get).read("etc/nats.conf", text);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "4222 | 4222",
                "1k | 1000",
                "1KB | 1024",
                "2MiB | 2097152",
                "5m | 5000000",
                "5s | 5s",
                "1.5 | 1.5",
                "127.0.0.1:4222 | 127.0.0.1:4222",
                "Yes | true",
                "off | false",
                "'yes' | yes",
                "\"a\\\"b\" | a\"b",
                "$2a$04$abc | $2a$04$abc",
                "/data/x\\\\y | /data/x\\y",
                "5m\\\\x | 5m\\x",
                "$PORT | 4333",
                "$NONE | $NONE"
            })
    void valueIsParsedAsNatsServerParsesIt(String written, String read) throws ConfException {
        assertThat(read("a: " + written).get("a")).hasToString(read);
        assertThat(read("a " + written + " # b").get("a")).hasToString(read);
        assertThat(read("{ \"a\" = " + written + " }").get("a")).hasToString(read);
        assertThat(read("a [ " + written + ", " + written + " ]").get("a")).hasToString("[" + read + ", " + read + "]");
    }

    /** A carriage return ends a line too, and so a comment. */
    @Test
    void lfCrlfAndCrAllEndALine() throws ConfException {
        for (String end : List.of("\n", "\r\n", "\r")) {
            assertThat(read("# a" + end + "b: 1 // c" + end + "d { e: x" + end + "f: 2 }"))
                    .containsEntry("b", 1L)
                    .containsKey("d");
        }
    }

    @Test
    void repeatedMultiLineListIsParsedAndKeepsLineNumbersRight() throws ConfException {
        String list = "[\n  a\n  'b'\n]";

        ConfBlock block = read("x: " + list + "\ny: " + list + "\nz: [ 'a' ]\nport: 1");

        assertThat(block).containsEntry("y", List.of("a", "b")).containsEntry("z", List.of("a"));
        assertThat(block.location("port")).hasToString("etc/nats.conf:10");
    }

    @Test
    void variableResolvesToAnEnclosingSettingOrTheEnvironment() throws ConfException {
        ConfBlock block = read("WORKER: { publish: x }\nusers: [ { user: w, permissions: $WORKER } ]");

        assertThat(block.get("users")).hasToString("[{permissions={publish=x}, user=w}]");
        assertThat(read("port: $PORT").location("port"))
                .hasToString("etc/nats.conf:1")
                .satisfies(p -> assertThat(p.variable()).isEqualTo("PORT"));
    }

    @Test
    void includedSettingsKeepTheirFileAndLine() throws ConfException {
        ConfBlock block = read("port: 1\n\ninclude accounts.conf\ncluster { include \"none.conf\" }");

        assertThat(block.findLocation("accounts.APP.users.a.password")).hasToString("etc/accounts.conf:1");
        assertThat(block.block("cluster")).containsEntry("include", "none.conf");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "a { b: 1 | UNCLOSED_BLOCK | etc/nats.conf:1 | ''",
                "a: \"b | UNCLOSED_TEXT | etc/nats.conf:1 | `\"`",
                "a: 'b | UNCLOSED_TEXT | etc/nats.conf:1 | `'`",
                "a: [ 1, 2 | UNCLOSED_LIST | etc/nats.conf:1 | ''",
                "a: | SETTING_WITHOUT_VALUE | etc/nats.conf:1 | `a`",
                "a: \"\\q\" | UNKNOWN_ESCAPE | etc/nats.conf:1 | `\\q`",
                "a: D:\\data | UNKNOWN_ESCAPE | etc/nats.conf:1 | `\\d`",
                "a: \uFFFD | NOT_UTF8 | etc/nats.conf:1 | UTF-8",
                "a: [1,2] | BRACKET_AFTER_NUMBER | etc/nats.conf:1 | `]`",
                "a { b: x c: y } | MISSING_SEPARATOR | etc/nats.conf:1 | `c`",
                "a: [ 1;2 ] | MISSING_SEPARATOR | etc/nats.conf:1 | `;`",
                "a: [ 1,, 2 ] | MISSING_VALUE | etc/nats.conf:1 | `,`",
                "a { b: 1,, c: 2 } | MISSING_NAME | etc/nats.conf:1 | `,`",
                "a: 10.0.0.0/8 | MISSING_SEPARATOR | etc/nats.conf:1 | `/`",
                "a: 4222-4230 | MALFORMED_NUMBER | etc/nats.conf:1 | ''",
                "include loop.conf | INCLUDE_CYCLE | etc/loop2.conf:2 | `loop.conf`"
            })
    void syntaxErrorIsReportedWithItsFileAndLine(
            String text, SyntaxProblem problem, String location, String namedValue) {
        assertThatReadingFails(text, problem)
                .hasMessageStartingWith(location + ": ")
                .hasMessageContaining(namedValue);
    }

    /** nats-server 2.9.25 and 2.15.3 refuse exactly these; with quotes in the value, they read it. */
    @ParameterizedTest
    @CsvSource({"[hunter2, true", "hunter2 x, true", "{, true", "$PW, true", "'\"hunter2 x\"', false", "'', false"})
    void unparsableEnvironmentVariableIsReportedWithoutItsValue(String value, boolean broken) throws ConfException {
        var reader = new ConfReader(FILES::get, Map.of("PW", value)::get);

        ConfBlock block = reader.read("etc/nats.conf", "port: 1\npassword: $PW\nuser: u");

        assertThat(block).containsEntry("user", "u");
        assertThat(reader.unreadableVariables()).hasSize(broken ? 1 : 0).allSatisfy(variable -> {
            assertThat(variable.name()).isEqualTo("PW");
            assertThat(variable.describe())
                    .startsWith("etc/nats.conf:2: ")
                    .contains("`PW`", "PW='\"...\"'")
                    .doesNotContain("hunter2");
        });
    }

    @Test
    void onlyInsideABlockAValueMayBeginOnTheNextLine() throws ConfException {
        assertThat(read("a {\n b:\n 1 }").block("a")).containsEntry("b", 1L);
        assertThatReadingFails("\na:\n 1", SyntaxProblem.VALUE_ON_NEXT_LINE)
                .hasMessageStartingWith("etc/nats.conf:2: ")
                .hasMessageContaining("`a`");
    }

    @Test
    void nestingBeyondTheLimitIsRejected() {
        for (String open : List.of("{ a ", "[")) {
            assertThatReadingFails("a: " + open.repeat(100_000), SyntaxProblem.NESTED_TOO_DEEP)
                    .hasMessageContaining("100");
        }
    }

    private static AbstractThrowableAssert<?, ?> assertThatReadingFails(String text, SyntaxProblem problem) {
        return assertThatThrownBy(() -> read(text))
                .isInstanceOfSatisfying(
                        ConfException.class, e -> assertThat(e.failureReason()).contains(problem));
    }
}
