package io.stretchc.importer;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.compiler.compile.SettingChanges;
import io.stretchc.compiler.conf.ConfBlock;
import io.stretchc.compiler.conf.ConfException;
import io.stretchc.compiler.conf.ConfNormalizer;
import io.stretchc.compiler.conf.ConfReader;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ComparableSettingsTest {
    /** The columns are the observed settings, the compiled configuration and the expected difference. */
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                // advertises an address, and listens on all interfaces
                "listen: 0.0.0.0:4222; client_advertise: 10.0.0.1:4222; http: 0.0.0.0:8222"
                        + " | listen: 0.0.0.0:4222; client_advertise: 10.0.0.1:4222; http_port: 8222 |",
                // monitoring listens elsewhere, so the advertised address is observed as the listen address
                "listen: 10.0.0.1:4222; http: 127.0.0.1:8222"
                        + " | listen: 0.0.0.0:4222; client_advertise: 10.0.0.1:4222; http: 127.0.0.1:8222 |",
                // advertises a name, and listens on one address
                "listen: 0.0.0.0:4222; client_advertise: n.example:4222; http: 10.0.0.1:8222"
                        + " | listen: 10.0.0.1:4222; client_advertise: n.example:4222; http_port: 8222 |",
                // advertises nothing
                "listen: 10.0.0.1:4222; http: 10.0.0.1:8222 | listen: 10.0.0.1:4222; http_port: 8222 |",
                "listen: 0.0.0.0:4222; client_advertise: 10.0.0.1:4222; http: 0.0.0.0:8222"
                        + " | listen: 10.0.0.1:4222; http: 0.0.0.0:8222 |",
                // real differences
                "listen: 0.0.0.0:4222; http: 0.0.0.0:8222"
                        + " | listen: 0.0.0.0:4222; client_advertise: 10.0.0.1:4222; http_port: 8222 | client_advertise added",
                "listen: 0.0.0.0:4222; client_advertise: 10.0.0.1:4222; http: 0.0.0.0:8222"
                        + " | listen: 0.0.0.0:4222; http_port: 8222 | client_advertise removed",
                "listen: 0.0.0.0:4222; http: 0.0.0.0:8222 | listen: 0.0.0.0:4222; http_port: 8223 | http_port raised",
                "listen: 0.0.0.0:4222; http: 0.0.0.0:8222 | listen: 0.0.0.0:4222; http: 127.0.0.1:8222 | http changed",
                "listen: 10.0.0.1:4222; http: 10.0.0.1:8222 | listen: 10.0.0.2:4222; http: 10.0.0.1:8222 | listen changed"
            })
    void addressesAreComparedAsAServerReportsThem(String reported, String compiled, @Nullable String difference)
            throws ConfException {
        assertDifference(reported, compiled, difference);
    }

    /** In operator mode, an included file or the JWT names the system account, so the compiled file need not. */
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "operator: o, system_account: A | debug: false |",
                "operator: o, system_account: A | operator: o, system_account: B | system_account changed",
                "system_account: A | debug: false | system_account removed"
            })
    void theSystemAccountOfAnOperatorIsComparedIfItIsDeclared(
            String reported, String compiled, @Nullable String difference) throws ConfException {
        assertDifference(reported, compiled, difference);
    }

    private static void assertDifference(String reported, String compiled, @Nullable String difference)
            throws ConfException {
        ConfBlock report = read(reported);
        ConfBlock configuration = read(compiled);

        assertThat(SettingChanges.between(
                        ComparableSettings.of(report, configuration), ComparableSettings.of(configuration, report)))
                .extracting(c -> c.name() + " " + c.how().word())
                .isEqualTo(difference == null ? List.of() : List.of(difference));
    }

    /** Up to 2.9, a server reports neither {@code unique_tag} nor {@code sync_interval}. */
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "domain: hub | domain: hub, unique_tag: u |",
                "domain: hub, sync_interval: 2m | domain: hub, unique_tag: u, sync_interval: 2m | jetstream.unique_tag added",
                "domain: hub, unique_tag: u, sync_interval: 2m | domain: hub, sync_interval: 2m | jetstream.unique_tag removed"
            })
    void uniqueTagIsComparedOnlyIfTheServerReportsIt(String reported, String compiled, @Nullable String difference)
            throws ConfException {
        String block = "listen: 10.0.0.1:4222; jetstream { %s }";
        assertDifference(block.formatted(reported), block.formatted(compiled), difference);
    }

    /** A server reports the built-in accounts too, but no users. One that was not asked reports no accounts. */
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "accounts { $G {}, $SYS {}, A { jetstream: true } } | accounts { A { users: [ { user: a } ] } } |",
                "accounts { $G {}, $SYS {}, A {} } | accounts { A {}, B {} } | accounts.B added",
                "accounts { $G {}, $SYS {} } | accounts { A {} } | accounts.A added",
                "accounts { $G {}, $SYS {}, A {}, B {} } | accounts { A {} } | accounts.B removed",
                "server_name: a | accounts { A {} } |"
            })
    void accountsAreComparedByTheirNames(String reported, String compiled, @Nullable String difference)
            throws ConfException {
        assertDifference(
                reported.contains("accounts") ? "server_name: a; " + reported : reported,
                "server_name: a; " + compiled,
                difference);
    }

    private static ConfBlock read(String text) throws ConfException {
        return ConfNormalizer.normalize(ConfReader.standalone().read("nats.conf", text));
    }
}
