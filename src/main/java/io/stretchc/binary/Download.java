package io.stretchc.binary;

import io.stretchc.platform.system.BoundedInput;
import io.stretchc.platform.system.Threads;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Downloads a file over HTTP, bounded in size and in total time. */
final class Download {
    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(10);
    private static final Logger LOG = LoggerFactory.getLogger(Download.class);
    private final Map<String, String> environment;

    /** Creates a downloader that uses the {@linkplain EnvironmentProxy proxy} of this environment. */
    Download(Map<String, String> environment) {
        this.environment = environment;
    }

    /** Downloads a URL into a file. */
    void toFile(Path file, URI address, Duration timeout, long maxBytes) throws BinarySourceException {
        var builder =
                HttpClient.newBuilder().connectTimeout(CONNECT_TIMEOUT).followRedirects(HttpClient.Redirect.NORMAL);
        EnvironmentProxy.configure(builder, environment);
        HttpClient client = builder.build();
        var download = new FutureTask<>(() -> {
            HttpResponse<InputStream> response =
                    client.send(HttpRequest.newBuilder(address).build(), BodyHandlers.ofInputStream());
            Supplier<IOException> tooLarge = () -> new IOException("the file is larger than " + maxBytes + " bytes");
            try (var body = new BoundedInput(response.body(), maxBytes, tooLarge)) {
                Files.copy(body, file, StandardCopyOption.REPLACE_EXISTING);
            }
            return response.statusCode();
        });
        LOG.debug("Downloading {}", withoutCredentials(address));
        Threads.start("download", download);
        int status = await(download, timeout);
        LOG.debug("Download of {} ended with HTTP status {}", withoutCredentials(address), status);
        if (status != 200) {
            throw new BinarySourceException(SourceFailure.HTTP_ERROR, "HTTP status " + status + " for " + address);
        }
    }

    /** Enforces the timeout on the entire download. The timeout of an HTTP request covers only the headers. */
    private static int await(Future<Integer> download, Duration timeout) throws BinarySourceException {
        try {
            return download.get(timeout.toMillis(), TimeUnit.MILLISECONDS);
        } catch (TimeoutException e) {
            download.cancel(true);
            throw new BinarySourceException(
                    SourceFailure.TIMED_OUT, "the download timed out after " + timeout.toSeconds() + " s");
        } catch (InterruptedException e) {
            download.cancel(true);
            Thread.currentThread().interrupt();
            throw new BinarySourceException(SourceFailure.INTERRUPTED, "interrupted");
        } catch (ExecutionException e) {
            throw new BinarySourceException(
                    SourceFailure.DOWNLOAD_FAILED,
                    "download failed (" + IoFailures.describe(e.getCause() == null ? e : e.getCause()) + ")");
        }
    }

    /** Formats a URL for the log, without user information and query, either of which may hold credentials. */
    static String withoutCredentials(URI address) {
        String port = address.getPort() < 0 ? "" : ":" + address.getPort();
        return address.getScheme() + "://" + address.getHost() + port + address.getRawPath();
    }
}
