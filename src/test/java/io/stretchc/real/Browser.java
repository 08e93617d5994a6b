package io.stretchc.real;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.BufferedReader;
import java.io.File;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.WebSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** A headless Chromium, controlled over the DevTools protocol with the JDK's WebSocket client. */
final class Browser implements AutoCloseable {
    private static final Pattern LISTENING = Pattern.compile("DevTools listening on ws://([^/]+)/.*");
    private static final ObjectMapper JSON = new ObjectMapper();

    private final Process process;
    private final WebSocket socket;
    private final BlockingQueue<JsonNode> messages;
    private final List<String> errors = new ArrayList<>();
    private final List<String> requests = new ArrayList<>();
    private int lastCallId;

    private Browser(Process process, WebSocket socket, BlockingQueue<JsonNode> messages) {
        this.process = process;
        this.socket = socket;
        this.messages = messages;
    }

    /** Finds a browser in {@code $CHROMIUM} or on the path. */
    static Optional<Path> find() {
        String configured = System.getenv("CHROMIUM");
        if (configured != null && !configured.isEmpty()) {
            return Optional.of(Path.of(configured));
        }
        for (String directory : System.getenv().getOrDefault("PATH", "").split(File.pathSeparator, -1)) {
            for (String name : List.of("chromium", "chromium-browser", "google-chrome", "chrome")) {
                Path path = Path.of(directory, name);
                if (Files.isExecutable(path)) {
                    return Optional.of(path);
                }
            }
        }
        return Optional.empty();
    }

    static Browser open(Path executable, Path profile) throws Exception {
        Process process = new ProcessBuilder(
                        executable.toString(),
                        "--headless=new",
                        "--no-sandbox",
                        "--disable-gpu",
                        "--no-first-run",
                        "--disable-extensions",
                        "--disable-background-networking",
                        "--hide-scrollbars",
                        "--user-data-dir=" + profile,
                        "--remote-debugging-port=0",
                        "about:blank")
                .redirectErrorStream(true)
                .start();
        String address = readAddress(process);
        var drain = new Thread(() -> drain(process), "browser");
        drain.setDaemon(true);
        drain.start();
        HttpClient http = HttpClient.newHttpClient();
        JsonNode pages = JSON.readTree(http.send(
                        HttpRequest.newBuilder(URI.create("http://" + address + "/json/list"))
                                .build(),
                        HttpResponse.BodyHandlers.ofString())
                .body());
        var messages = new LinkedBlockingQueue<JsonNode>();
        for (JsonNode page : pages) {
            if (page.path("type").asText().equals("page")) {
                WebSocket socket = http.newWebSocketBuilder()
                        .buildAsync(URI.create(page.path("webSocketDebuggerUrl").asText()), new Listener(messages))
                        .get(3, TimeUnit.MINUTES);
                var browser = new Browser(process, socket, messages);
                for (String domain : List.of("Page", "Runtime", "Log", "Network")) {
                    browser.call(domain + ".enable", JSON.createObjectNode());
                }
                return browser;
            }
        }
        process.destroyForcibly();
        throw new IllegalStateException("the browser has no page: " + pages);
    }

    private static String readAddress(Process process) throws IOException {
        BufferedReader lines = process.inputReader();
        for (String line = lines.readLine(); line != null; line = lines.readLine()) {
            Matcher matcher = LISTENING.matcher(line);
            if (matcher.matches()) {
                return matcher.group(1);
            }
        }
        throw new IllegalStateException("the browser ended before it listened");
    }

    private static void drain(Process process) {
        try {
            while (process.inputReader().readLine() != null) {
                // A full pipe would block the browser.
            }
        } catch (IOException e) {
            // The browser has exited.
        }
    }

    /** Opens a page on a screen of this size. */
    void show(Path page, int width, int height, String scheme) throws Exception {
        ObjectNode screen = JSON.createObjectNode();
        screen.put("width", width)
                .put("height", height)
                .put("deviceScaleFactor", 1)
                .put("mobile", width < 600);
        call("Emulation.setDeviceMetricsOverride", screen);
        ObjectNode media = JSON.createObjectNode().put("media", "");
        media.putArray("features")
                .addObject()
                .put("name", "prefers-color-scheme")
                .put("value", scheme);
        call("Emulation.setEmulatedMedia", media);
        errors.clear();
        requests.clear();
        call("Page.navigate", JSON.createObjectNode().put("url", page.toUri().toString()));
        awaitEvent("Page.loadEventFired");
    }

    /** Switches to the page's print styles. */
    void emulatePrint() throws Exception {
        call("Emulation.setEmulatedMedia", JSON.createObjectNode().put("media", "print"));
    }

    /** Evaluates a JavaScript expression whose result is a number. */
    double evaluateNumber(String expression) throws Exception {
        ObjectNode parameters = JSON.createObjectNode();
        parameters.put("expression", expression).put("returnByValue", true);
        return call("Runtime.evaluate", parameters).path("result").path("value").asDouble(Double.NaN);
    }

    /** Saves the page as a PNG file, up to a height of 4,000 pixels. */
    void screenshot(Path to) throws Exception {
        ObjectNode parameters = JSON.createObjectNode();
        parameters.put("format", "png").put("captureBeyondViewport", true);
        ObjectNode clip = parameters.putObject("clip");
        clip.put("x", 0).put("y", 0).put("scale", 1);
        clip.put("width", evaluateNumber("document.documentElement.clientWidth"));
        clip.put("height", Math.min(4000, evaluateNumber("document.documentElement.scrollHeight")));
        Files.write(
                to,
                Base64.getDecoder()
                        .decode(call("Page.captureScreenshot", parameters)
                                .path("data")
                                .asText()));
    }

    /** Returns the page's script errors, console messages and content security policy violations. */
    List<String> errors() {
        return errors;
    }

    /** Returns the URLs that the page has requested. */
    List<String> requests() {
        return requests;
    }

    private JsonNode call(String method, ObjectNode parameters) throws Exception {
        int id = ++lastCallId;
        ObjectNode message = JSON.createObjectNode();
        message.put("id", id).put("method", method).set("params", parameters);
        socket.sendText(message.toString(), true).get(3, TimeUnit.MINUTES);
        while (true) {
            JsonNode response = nextMessage(method);
            if (response.path("id").asInt() == id) {
                if (response.has("error")) {
                    throw new IllegalStateException(method + ": " + response.path("error"));
                }
                return response.path("result");
            }
        }
    }

    private void awaitEvent(String event) throws Exception {
        while (!nextMessage(event).path("method").asText().equals(event)) {
            // The event is already recorded.
        }
    }

    private JsonNode nextMessage(String wanted) throws InterruptedException {
        JsonNode message = messages.poll(20, TimeUnit.SECONDS);
        if (message == null) {
            throw new IllegalStateException("the browser did not answer: " + wanted);
        }
        recordEvent(message);
        return message;
    }

    private void recordEvent(JsonNode message) {
        JsonNode parameters = message.path("params");
        switch (message.path("method").asText()) {
            case "Log.entryAdded" -> errors.add(parameters.path("entry").toString());
            case "Runtime.exceptionThrown", "Runtime.consoleAPICalled" -> errors.add(parameters.toString());
            case "Network.requestWillBeSent" ->
                requests.add(parameters.path("request").path("url").asText());
            default -> {
                // Other events do not matter.
            }
        }
    }

    @Override
    public void close() {
        socket.abort();
        process.descendants().forEach(ProcessHandle::destroyForcibly);
        process.destroyForcibly();
        try {
            process.waitFor(10, TimeUnit.SECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private static final class Listener implements WebSocket.Listener {
        private final BlockingQueue<JsonNode> messages;
        private final StringBuilder text = new StringBuilder();

        Listener(BlockingQueue<JsonNode> messages) {
            this.messages = messages;
        }

        @Override
        public @Nullable CompletionStage<?> onText(WebSocket socket, CharSequence data, boolean isLast) {
            text.append(data);
            if (isLast) {
                try {
                    messages.add(JSON.readTree(text.toString()));
                } catch (IOException e) {
                    throw new IllegalStateException("the browser speaks JSON", e);
                }
                text.setLength(0);
            }
            socket.request(1);
            return null;
        }
    }
}
