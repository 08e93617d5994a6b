package io.stretchc.platform.system;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;

/** The name of this machine, found without a DNS lookup, which can block for seconds. */
public final class LocalHost {
    private static final Path KERNEL_HOST_NAME = Path.of("/proc/sys/kernel/hostname");

    private LocalHost() {}

    /** The host name from the kernel on Linux, and from the environment elsewhere. */
    public static String name(Map<String, String> environment) {
        try {
            return Files.readString(KERNEL_HOST_NAME).strip();
        } catch (IOException e) {
            return environment.getOrDefault("HOSTNAME", environment.getOrDefault("COMPUTERNAME", "an unnamed host"));
        }
    }
}
