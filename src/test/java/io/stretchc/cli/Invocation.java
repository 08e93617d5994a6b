package io.stretchc.cli;

import io.stretchc.JsonOutput;
import io.stretchc.application.session.Terminal;
import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.Map;

/**
 * One run of the command line without a terminal. The factories run it inside this process.
 *
 * @param out everything on standard output
 * @param err everything on standard error
 */
public record Invocation(int exit, String out, String err) {
    /** Runs with nothing on standard input and an empty environment. */
    static Invocation of(String... args) {
        return of(new ByteArrayInputStream(new byte[0]), args);
    }

    /** Runs with this standard input and an empty environment. */
    public static Invocation of(InputStream in, String... args) {
        return of(in, Map.of(), args);
    }

    /** Runs with nothing on standard input. */
    static Invocation of(Map<String, String> environment, String... args) {
        return of(new ByteArrayInputStream(new byte[0]), environment, args);
    }

    private static Invocation of(InputStream in, Map<String, String> environment, String... args) {
        var out = new StringWriter();
        var err = new StringWriter();
        int exit = Main.run(new PrintWriter(out), new PrintWriter(err), in, environment, Terminal.NONE, args);
        JsonOutput.check(out.toString(), args);
        return new Invocation(exit, out.toString(), err.toString());
    }
}
