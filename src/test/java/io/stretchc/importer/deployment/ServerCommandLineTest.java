package io.stretchc.importer.deployment;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.compiler.conf.ConfBlock;
import io.stretchc.compiler.conf.ConfBlock.Location;
import io.stretchc.compiler.conf.ConfNormalizer;
import io.stretchc.compiler.conf.ConfReader;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ServerCommandLineTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            monitor_port: 1                            | -m 2                    | http_port: 2
            http: 'localhost:1'                        | -m 2                    | http: 'localhost:2'
            listen: 'h:1'                              | -p 2                    | listen: 'h:2'
            jetstream: false                           | -js                     | jetstream {}
            JetStream { enabled: false, domain: d }    | -js                     | jetstream { domain: d }
            jetstream { domain: d }                    | -js=0                   | debug: false
            jetstream { store: /a }                    | -sd /b                  | jetstream { store_dir: /b }
            logfile: a                                 | -l b --log_size_limit 9 | log_file: b, logfile_size_limit: 9
            debug: false                               | -DVV -T=false           | debug: true, trace: true, trace_verbose: true, logtime: false
            debug: true                                | -n true -D=false        | server_name: 'true'
            tls { ca_file: c, verify: true }           | --tlscert a --tlskey b  | tls { cert_file: a, key_file: b }
            tls { cert_file: a, key_file: b }          | --tls=false             | debug: false
            authorization { username: a, pass: b }     | --user c --pass d       | authorization { user: c, password: d }
            cluster { port: 1, routes: [nats://a:1] }  | --routes=               | cluster { port: 1 }
            cluster { authorization { user: a, pass: b } } | --cluster nats://h:2 | cluster { listen: 'h:2' }
            cluster { port: 1 } | --cluster nats://u:a%2Fb@h:2 | cluster { listen: 'h:2', authorization { user: u, password: 'a/b' } }
            """)
    void optionsOverrideTheFileHoweverItSpellsASetting(String file, String arguments, String meaning) throws Exception {
        ConfBlock conf = ConfReader.standalone().read("", file);
        ServerCommandLine commandLine = ServerCommandLine.parse(CommandSplitter.splitLine(arguments));

        commandLine.applyTo(conf, new Location("", 1, null, /* fromEnvironment= */ false));

        assertThat(commandLine.refusedArguments()).isEmpty();
        assertThat(ConfNormalizer.normalize(conf))
                .isEqualTo(ConfNormalizer.normalize(ConfReader.standalone().read("", meaning)));
    }

    @Test
    void valueOfARefusedArgumentIsNotRepeated() {
        assertThat(ServerCommandLine.parse(List.of("--password=hidden", "--token", "hidden", "hidden"))
                        .refusedArguments())
                .hasSize(3)
                .noneMatch(description -> description.contains("hidden"));
    }
}
