package io.stretchc.driver.ssh;

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;

/**
 * What the operator's SSH configuration says about the connection to one host.
 *
 * @param usesProxy whether it leads through a jump host or a proxy command
 */
record SshClientSettings(Duration connectTimeout, boolean usesProxy) {
    /** A failover waits this long for each host of the lost site. */
    private static final Duration DIRECT_TIMEOUT = Duration.ofSeconds(5);

    private static final Duration PROXY_TIMEOUT = Duration.ofSeconds(15);

    /** Parses the output of {@code ssh -G}. A configured timeout is kept. */
    static SshClientSettings parse(String configuration) {
        Map<String, String> values = new HashMap<>();
        configuration
                .lines()
                .map(line -> line.split(" ", 2))
                .filter(words -> words.length == 2)
                .forEach(words -> values.put(words[0], words[1]));
        boolean usesProxy = values.containsKey("proxyjump") || values.containsKey("proxycommand");
        long seconds = ReportSection.toNumber(values.getOrDefault("connecttimeout", ""));
        Duration defaultTimeout = usesProxy ? PROXY_TIMEOUT : DIRECT_TIMEOUT;
        return new SshClientSettings(seconds > 0 ? Duration.ofSeconds(seconds) : defaultTimeout, usesProxy);
    }
}
