package io.stretchc.driver;

import io.stretchc.platform.template.PackagedText;
import java.time.Duration;

/** How long the drivers with hosts wait. A step does not time out while one of their operations runs. */
public final class Deadlines {
    /** A server has failed to start if it neither listens nor reads its store for this long. */
    private static final Duration START_STALL = Duration.ofMinutes(5);

    /** After this, nothing is known about a script that changes or awaits a server. */
    public static final Duration OPERATION = Duration.ofHours(1);

    /** A machine with much memory can take a quarter of an hour to boot. */
    public static final Duration REBOOT = Duration.ofMinutes(30);

    /** The shell function {@code await_start}, with its limit. */
    public static final String AWAIT_START_FUNCTION =
            "START_STALL_SECONDS=" + START_STALL.toSeconds() + "\n" + PackagedText.read("driver/start.sh");

    private Deadlines() {}
}
