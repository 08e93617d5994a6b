package io.stretchc.driver;

import io.stretchc.platform.process.ProcessResult;
import io.stretchc.platform.process.ProcessResult.Ending;
import java.util.function.Supplier;

/** Makes one chosen call of a program go wrong. */
public final class CallFaults {
    public enum Fault {
        FAILURE,
        TIMEOUT,
        LOST_REPLY,
        NOISE
    }

    private final int failureCode;
    private int callsUntilFault = -1;
    private Fault fault = Fault.FAILURE;

    /** Creates the faults of a program that ends with this code when its connection fails. */
    public CallFaults(int failureCode) {
        this.failureCode = failureCode;
    }

    public synchronized void failCall(int number, Fault kind) {
        callsUntilFault = number;
        fault = kind;
    }

    /** Cancels the fault, and returns whether it has occurred. */
    public synchronized boolean end() {
        boolean hasOccurred = callsUntilFault < 0;
        callsUntilFault = -1;
        return hasOccurred;
    }

    public synchronized ProcessResult call(Supplier<ProcessResult> execution) {
        if (callsUntilFault-- != 0) {
            return execution.get();
        }
        return switch (fault) {
            case FAILURE -> new ProcessResult(Ending.EXITED, failureCode, "", "connection reset by peer");
            case TIMEOUT -> new ProcessResult(Ending.TIMED_OUT, -1, "", "");
            case LOST_REPLY -> {
                var unused = execution.get();
                yield new ProcessResult(Ending.EXITED, failureCode, "", "unexpected EOF");
            }
            case NOISE -> {
                ProcessResult result = execution.get();
                yield new ProcessResult(
                        result.ending(),
                        result.exitCode(),
                        "Authorized use only" + result.out(),
                        "Warning\n" + result.err());
            }
        };
    }
}
