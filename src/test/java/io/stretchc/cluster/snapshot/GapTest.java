package io.stretchc.cluster.snapshot;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.language.topology.ServerName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class GapTest {
    @ParameterizedTest
    @CsvSource({"server us_1, SERVER", "account APP, ACCOUNT", "stream APP/foo, STREAM", "census, OTHER"})
    void kindIsRecoveredFromTheSubjectInSnapshotFiles(String subject, Gap.Kind kind) {
        assertThat(new Gap(subject, "reason").kind()).isEqualTo(kind);
    }

    @Test
    void gapIsAboutExactlyOneServerOrAccount() {
        Gap server = Gap.ofServer(new ServerName("us_1"), "reason");

        assertThat(server.isAboutServer(new ServerName("us_1"))).isTrue();
        assertThat(server.isAboutServer(new ServerName("us_10"))).isFalse();
        assertThat(server.isAboutAccount("us_1")).isFalse();
        assertThat(server.account()).isEmpty();
        assertThat(Gap.ofAccount("APP", "reason").account()).contains("APP");
    }
}
