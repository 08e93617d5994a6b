package io.stretchc.driver.ssh;

import io.stretchc.driver.HostException;
import io.stretchc.language.diag.StretchcException;
import io.stretchc.language.topology.ServerVersion;
import io.stretchc.platform.process.ProcessResult;
import io.stretchc.platform.system.FileHash;
import io.stretchc.platform.text.Messages;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Sends binaries to hosts. An upload is verified by checksum, and stays outside the cluster's directory, to which a step copies it. */
final class BinaryUploads {
    private static final Logger LOG = LoggerFactory.getLogger(BinaryUploads.class);
    private static final Duration UPLOAD_TIMEOUT = Duration.ofMinutes(10);
    private static final Duration DELETE_TIMEOUT = Duration.ofSeconds(10);

    /** Takes the path and the checksum. An interrupted upload leaves nothing. */
    private static final String RECEIVE = "part=$(mktemp \"$1.XXXXXX\") && trap 'rm -f \"$part\"' EXIT"
            + " && cat >\"$part\" && echo \"$2  $part\" | sha256sum -c --quiet"
            + " && chmod 755 \"$part\" && sync \"$part\" && mv -f \"$part\" \"$1\"";

    private record Upload(String host, String path) {}

    private final SshTransport transport;
    private final HostLayout layout;
    private final SshHosts.BinarySupplier supplier;
    private final Set<Upload> uploads = ConcurrentHashMap.newKeySet();

    BinaryUploads(SshTransport transport, HostLayout layout, SshHosts.BinarySupplier supplier) {
        this.transport = transport;
        this.layout = layout;
        this.supplier = supplier;
    }

    /** Returns the path of a version on a host: where it is installed, or else where it has now been uploaded to. */
    String provide(HostReport host, ServerVersion version) throws HostException {
        Optional<String> installed = host.findBinary(version);
        if (installed.isPresent()) {
            return installed.get();
        }
        var upload = new Upload(host.host(), layout.scratch("nats-server-" + version));
        if (!uploads.contains(upload)) {
            send(findLocal(version, host.machine()), upload);
            uploads.add(upload);
        }
        return upload.path();
    }

    private Path findLocal(ServerVersion version, String machine) throws HostException {
        try {
            return supplier.find(version, machine);
        } catch (StretchcException e) {
            throw new HostException(Messages.toOneLine(e.getMessage()));
        }
    }

    private void send(Path binary, Upload upload) throws HostException {
        try (InputStream content = Files.newInputStream(binary)) {
            List<String> command = List.of("sh", "-c", RECEIVE, "sh", upload.path(), FileHash.of(binary));
            ProcessResult result = transport.run(upload.host(), command, content, UPLOAD_TIMEOUT);
            if (!result.isSuccess()) {
                throw new HostException("The upload of nats-server failed: " + result.failureReason() + ".");
            }
        } catch (IOException e) {
            throw new HostException("Cannot read " + binary + ".");
        }
    }

    /** Deletes the uploads. */
    void deleteAll() {
        for (Upload upload : uploads) {
            try {
                transport.run(
                        upload.host(),
                        List.of("rm", "-f", upload.path()),
                        InputStream.nullInputStream(),
                        DELETE_TIMEOUT);
            } catch (HostException e) {
                LOG.debug("Cannot delete {} on {}", upload.path(), upload.host());
            }
        }
    }
}
