package io.stretchc.driver.ssh;

import io.stretchc.platform.process.ProcessResult;
import java.io.InputStream;
import java.time.Duration;
import java.util.List;

/** Runs the {@code ssh} program. */
interface SshProcess {
    ProcessResult exchange(List<String> command, InputStream input, Duration timeout);
}
