package io.stretchc.nats;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.cluster.observe.ClusterQuery;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Reads greetings from fake servers on the loopback interface. */
@Timeout(value = 60, unit = TimeUnit.SECONDS)
class GreetingsTest {
    private final List<ServerSocket> listening = new ArrayList<>();

    @AfterEach
    void close() throws IOException {
        for (ServerSocket socket : listening) {
            socket.close();
        }
    }

    @Test
    void greetingIdentifiesTheServerAndItsTlsVerification() throws Exception {
        Greeting greeting = greet(serve("INFO {\"server_id\":\"NABC\",\"server_name\":\"us_1\",\"cluster\":\"STRETCH\","
                + "\"version\":\"2.10.27\",\"tls_verify\": true}\r\nPING\r\n"));

        assertThat(greeting.server()).contains(new ClusterQuery.Doorkeeper("NABC", "us_1", "STRETCH", "2.10.27"));
        assertThat(greeting.requiresClientCertificate()).isTrue();
        assertThat(greeting.failure()).isNull();
    }

    @Test
    void standaloneServerHasAnEmptyClusterName() throws Exception {
        Greeting greeting =
                greet(serve("INFO {\"server_id\":\"NABC\",\"server_name\":\"us_1\",\"version\":\"2.10.27\"}\r\n"));

        assertThat(greeting.server()).contains(new ClusterQuery.Doorkeeper("NABC", "us_1", "", "2.10.27"));
        assertThat(greeting.requiresClientCertificate()).isFalse();
    }

    @Test
    void greetingsComeInTheOrderOfTheAddresses() throws Exception {
        var urls = new ArrayList<String>();
        for (int i = 0; i < 40; i++) {
            urls.add(serve("INFO {\"server_id\":\"N" + i + "\",\"version\":\"2.10.27\"}\r\n"));
        }

        List<Greeting> greetings = Greetings.collect(urls, Tunnels.NONE).awaitAll();

        assertThat(greetings).extracting(Greeting::url).containsExactlyElementsOf(urls);
        for (int i = 0; i < 40; i++) {
            assertThat(greetings.get(i).server().orElseThrow().id()).isEqualTo("N" + i);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"SSH-2.0-OpenSSH\r\n", "INFO {\"server_id\":\r\n", "INFO []\r\n", "HTTP/1.1 400\r\n"})
    void otherProtocolFailsAsNotNats(String line) throws Exception {
        Greeting greeting = greet(serve(line));

        assertThat(greeting.server()).isEmpty();
        assertThat(greeting.failure()).isEqualTo(Greeting.Failure.NOT_NATS);
    }

    /** Reading stops after 64 KB. */
    @Test
    void endlessLineFailsAsNotNats() throws Exception {
        assertThat(greet(serve("x".repeat(1_000_000))).failure()).isEqualTo(Greeting.Failure.NOT_NATS);
    }

    @Test
    void immediateCloseFailsAsBroken() throws Exception {
        Greeting greeting = greet(serve(""));

        assertThat(greeting.server()).isEmpty();
        assertThat(greeting.failure()).isEqualTo(Greeting.Failure.BROKEN);
    }

    @Test
    void lateGreetingIsSkippedAtFirstButCollectedLater() throws Exception {
        var asked = new CountDownLatch(1);
        String late = serve("INFO {\"server_id\":\"NLATE\",\"version\":\"2.10.27\"}\r\n", asked);
        String prompt = serve("INFO {\"server_id\":\"NPROMPT\",\"version\":\"2.10.27\"}\r\n");

        Greetings greetings = Greetings.collect(List.of(late, prompt), Tunnels.NONE);

        assertThat(greetings.awaitPrompt()).extracting(Greeting::url).containsExactly(prompt);
        asked.countDown();
        assertThat(greetings.awaitAll())
                .extracting(g -> g.server().orElseThrow().id())
                .containsExactly("NLATE", "NPROMPT");
    }

    /** The kernel accepts the connection and nothing is sent, as with a suspended server. */
    @Test
    void idleConnectionFailsAsNothingSent() throws Exception {
        var socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
        listening.add(socket);

        assertThat(greet("nats://127.0.0.1:" + socket.getLocalPort()).failure())
                .isEqualTo(Greeting.Failure.NOTHING_SENT);
    }

    @Test
    void closedPortFailsAsRefused() throws Exception {
        var socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
        int port = socket.getLocalPort();
        socket.close();

        assertThat(greet("nats://127.0.0.1:" + port).failure()).isEqualTo(Greeting.Failure.REFUSED);
    }

    @Test
    void unsupportedSchemeFailsAsInvalidAddress() throws Exception {
        assertThat(greet("http://127.0.0.1:4222").failure()).isEqualTo(Greeting.Failure.INVALID_ADDRESS);
    }

    private static Greeting greet(String url) {
        return Greetings.collect(List.of(url), Tunnels.NONE).awaitAll().get(0);
    }

    /** Starts a server that sends the text to one client and then closes; returns its URL. */
    private String serve(String text) throws IOException {
        return serve(text, new CountDownLatch(0));
    }

    private String serve(String text, CountDownLatch begin) throws IOException {
        var socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
        listening.add(socket);
        var thread = new Thread(() -> {
            try (Socket client = socket.accept();
                    OutputStream out = client.getOutputStream()) {
                begin.await();
                out.write(text.getBytes(StandardCharsets.UTF_8));
            } catch (IOException | InterruptedException e) {
                // the client has disconnected
            }
        });
        thread.setDaemon(true);
        thread.start();
        return "nats://127.0.0.1:" + socket.getLocalPort();
    }
}
