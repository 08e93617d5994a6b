package io.stretchc.real;

import io.stretchc.JsonOutput;
import io.stretchc.application.session.Terminal;
import io.stretchc.cli.Main;
import java.io.InputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.Map;

/** The exit code and output of a stretchc command that ran in this JVM. */
record CommandRun(int code, String out, String err) {
    static CommandRun run(Map<String, String> environment, String... arguments) {
        var out = new StringWriter();
        var err = new StringWriter();
        int code = Main.run(
                new PrintWriter(out),
                new PrintWriter(err),
                InputStream.nullInputStream(),
                environment,
                Terminal.NONE,
                arguments);
        JsonOutput.check(out.toString(), arguments);
        return new CommandRun(code, out.toString(), err.toString());
    }
}
