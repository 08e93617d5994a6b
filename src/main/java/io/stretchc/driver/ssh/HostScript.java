package io.stretchc.driver.ssh;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.stretchc.driver.Deadlines;
import io.stretchc.driver.process.JetStreamShutdown;
import io.stretchc.platform.process.ProcessResult;
import io.stretchc.platform.template.PackagedText;
import io.stretchc.recovery.steps.ShellWord;
import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A shell script for a host: the packaged functions, followed by calls of them. Every argument is quoted. The script
 * travels on standard input, so it may contain secrets. The calls form one block, so a truncated script does nothing.
 */
final class HostScript {
    private static final String FUNCTIONS = Deadlines.AWAIT_START_FUNCTION
            + JetStreamShutdown.SHELL_FUNCTIONS
            + Stream.of("server", "greeting", "inspect", "install", "control", "reboot")
                    .map(name -> PackagedText.read("driver/ssh/" + name + ".sh"))
                    .collect(Collectors.joining("\n"));

    /** The exit codes with which the functions report an expected result. Each is a variable of the script. */
    enum Exit {
        /** The binary or the configuration did not pass its test. */
        INVALID(20),
        ALREADY_RUNNING(21),
        /** The server did not come up, and is stopped. */
        START_FAILED(22),
        /** The boot check cannot find a running server from this host. */
        BOOT_CHECK_FAILED(23);

        private final int code;

        Exit(int code) {
            this.code = code;
        }

        boolean isIn(ProcessResult result) {
            return result.exitCode() == code;
        }
    }

    private final StringBuilder calls = new StringBuilder();

    private final HostLayout layout;

    HostScript(HostLayout layout) {
        this.layout = layout;
        set("root", layout.root());
        set("permits", layout.permits());
        set("home", HostLayout.HOME);
        Stream.of(Exit.values()).forEach(exit -> set(exit.name(), String.valueOf(exit.code)));
    }

    HostLayout layout() {
        return layout;
    }

    @CanIgnoreReturnValue
    HostScript set(String variable, String value) {
        calls.append(variable).append('=').append(ShellWord.quote(value)).append('\n');
        return this;
    }

    @CanIgnoreReturnValue
    HostScript call(String function, Object... arguments) {
        return callWithAll(function, Stream.of(arguments).map(String::valueOf).toList());
    }

    @CanIgnoreReturnValue
    HostScript callWithAll(String function, List<String> arguments) {
        calls.append(function);
        arguments.forEach(argument -> calls.append(' ').append(ShellWord.quote(argument)));
        calls.append('\n');
        return this;
    }

    /** Encodes content for the functions that write files. */
    static String encode(String text) {
        return Base64.getEncoder().encodeToString(text.getBytes(StandardCharsets.UTF_8));
    }

    InputStream open() {
        String text = FUNCTIONS + "{\n" + calls + "} </dev/null\n";
        return new ByteArrayInputStream(text.getBytes(StandardCharsets.UTF_8));
    }
}
