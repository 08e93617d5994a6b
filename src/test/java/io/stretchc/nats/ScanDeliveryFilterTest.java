package io.stretchc.nats;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class ScanDeliveryFilterTest {
    private static final String HEADERS = "NATS/1.0\r\nA: \u00ff\r\n\r\n";
    private static final String ROUTE = "caf\u00c3\u0085 1 $JS.ACK.S.stretchc_scan_x.1.1.1.1.0";
    private static final String DELIVERY = "HMSG " + ROUTE + " 18 18\r\n" + HEADERS + "\r\n";

    @ParameterizedTest
    @ValueSource(ints = {1, 7, 1 << 16})
    void changesOnlyTheDeliveriesToAScan(int bufferSize) throws IOException {
        String others = "INFO {\"a\":\"" + "x".repeat(100_000) + "\"}\r\nPING\r\n"
                + "MSG inbox 2 0\r\n\r\n"
                + "MSG inbox 2 reply %d\r\n%s\r\n".formatted(DELIVERY.length(), DELIVERY)
                + "HMSG inbox 2  18 %d\r\n%s%s\r\n".formatted(18 + DELIVERY.length(), HEADERS, DELIVERY)
                + DELIVERY.replace("stretchc_scan_x", "billing");

        assertThat(filter(others + DELIVERY + others, bufferSize))
                .isEqualTo(others + "MSG " + ROUTE + " 18\r\n" + HEADERS + "\r\n" + others);
    }

    private static String filter(String sent, int bufferSize) throws IOException {
        var filter = new ScanDeliveryFilter(new ByteArrayInputStream(sent.getBytes(ISO_8859_1)));
        var received = new ByteArrayOutputStream();
        var buffer = new byte[bufferSize];
        for (int count = filter.read(buffer, 0, bufferSize); count >= 0; count = filter.read(buffer, 0, bufferSize)) {
            received.write(buffer, 0, count);
        }
        return received.toString(ISO_8859_1);
    }
}
