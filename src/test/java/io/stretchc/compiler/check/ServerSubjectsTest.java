package io.stretchc.compiler.check;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.language.diag.Code;
import java.util.List;
import org.assertj.core.api.ListAssert;
import org.junit.jupiter.api.Test;

/** Streams with the server's own subjects: events are allowed, the API only without acknowledgements. */
class ServerSubjectsTest {
    @Test
    void streamMayStoreJetStreamAndAccountEvents() {
        assertThatFindings("$JS.EVENT.ADVISORY.>", "").isEmpty();
        assertThatFindings("$SYS.ACCOUNT.*.CONNECT", "").isEmpty();
        assertThatFindings("orders.*", "").isEmpty();
        assertThatFindings("*", "").isEmpty();
    }

    @Test
    void subjectThatOverlapsServerSubjectsRequiresNoAck() {
        for (String subject : List.of("$JS.API.>", "$JS.>", "$SYS.REQ.>", "$NRG.x", "*.orders", ">")) {
            assertThatFindings(subject, "").hasSize(1);
            assertThatFindings(subject, ", no_ack: true").isEmpty();
        }
    }

    @Test
    void streamOnAllSubjectsMayHaveOnlyOneReplica() {
        assertThatFindings(">", ", no_ack: true, replicas: 3")
                .singleElement()
                .satisfies(message -> assertThat(Findings.values(message)).contains("APP/S", "3"));
    }

    private static ListAssert<String> assertThatFindings(String subject, String more) {
        return assertThat(Findings.messages("""
                cluster: { name: C, server_version: 2.12.15 }
                streams: [{ name: S, account: APP, subjects: ["%s"]%s }]
                """.formatted(subject, more), Code.ST102));
    }
}
