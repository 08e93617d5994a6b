package io.stretchc.compiler.compile;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.compiler.conf.Fingerprints;
import java.util.List;
import org.junit.jupiter.api.Test;

class CampaignBanTest {
    private static final String PLAIN = "server_name: \"us_1\"\n\ncluster {\n  name: \"C\"\n}\n";

    @Test
    void aBanReplacesAnEarlierOne() {
        String replaced = CampaignBan.withBan(CampaignBan.withBan(PLAIN, List.of("S-R3F-old")), List.of("C-R3F-new"));

        assertThat(replaced)
                .contains("$NRG.V.C-R3F-new", Fingerprints.tagOfBan("C-R3F-new"))
                .doesNotContain("S-R3F-old", Fingerprints.tagOfBan("S-R3F-old"));
    }

    @Test
    void liftingRestoresTheCompiledFile() {
        assertThat(CampaignBan.withBan(CampaignBan.withBan(PLAIN, List.of("S-R3F-old")), List.of()))
                .isEqualTo(PLAIN);
    }
}
