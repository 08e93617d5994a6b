package io.stretchc.compiler.resolve;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.Topologies;
import io.stretchc.language.topology.SiteName;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class FailureScopeTest {
    private static final ResolvedTopology TOPOLOGY = Topologies.resolve(Topologies.STRETCH);

    @Test
    void storedNameIsSortedAndHasNoDuplicates() {
        assertThat(FailureScope.encode(List.of("us_2, emea_1", "us_2", "us_1")))
                .isEqualTo(new SiteName("emea_1,us_1,us_2"));
    }

    @Test
    void onlyTheNameOfADeclaredSiteIsReadAsAWholeSite() {
        assertThat(FailureScope.of(TOPOLOGY, new SiteName("us")))
                .isEqualTo(new FailureScope.WholeSite(new SiteName("us")));
        assertThat(FailureScope.of(TOPOLOGY, new SiteName("us_1")))
                .isEqualTo(new FailureScope.ServerSet(List.of("us_1")));
        assertThat(FailureScope.of(TOPOLOGY, new SiteName("emea,us_1")))
                .isEqualTo(new FailureScope.ServerSet(List.of("emea", "us_1")));
    }

    @Test
    void aStoredNameSurvivesTheRoundTripEvenIfUnsorted() {
        var stored = new SiteName("us_2,emea_1");

        assertThat(FailureScope.of(TOPOLOGY, stored).siteName()).isEqualTo(stored);
    }

    @Test
    void regroupingTwiceChangesNothing() {
        var stored = new SiteName("emea_1,us_1");
        ResolvedTopology regrouped = FailureScope.regroupIfKnown(TOPOLOGY, stored);

        assertThat(FailureScope.regroupIfKnown(regrouped, stored)).isSameAs(regrouped);
    }

    @Test
    void regroupingMovesOnlyTheNamedServersAndTheirReplacements() {
        SiteName lost = new SiteName("emea_1,us_1");
        ResolvedTopology regrouped = FailureScope.regroupIfKnown(TOPOLOGY, lost);

        assertThat(siteOf(regrouped, "emea_1")).isEqualTo(lost);
        assertThat(siteOf(regrouped, "us_1")).isEqualTo(lost);
        assertThat(siteOf(regrouped, "us_2")).isEqualTo(new SiteName("us"));
        assertThat(siteOf(regrouped, "us_1.1"))
                .as("the replacement of a lost server")
                .isEqualTo(lost);
        assertThat(siteOf(regrouped, "us_2.1")).isEqualTo(new SiteName("us"));
        assertThat(siteOf(regrouped, "us_4"))
                .as("an arbiter of a site that is left")
                .isEqualTo(new SiteName("us"));
        assertThat(regrouped.source().sites())
                .extracting(s -> s.name().text())
                .containsExactly("us", "emea", "emea_1,us_1");
        assertThat(regrouped.backbone().servers())
                .hasSameSizeAs(TOPOLOGY.backbone().servers());
    }

    @Test
    void regroupingMovesANamedSiteWithItsStandbys() {
        SiteName lost = new SiteName("emea_1,us");
        ResolvedTopology regrouped = FailureScope.regroupIfKnown(TOPOLOGY, lost);

        assertThat(siteOf(regrouped, "us_4")).isEqualTo(lost);
        assertThat(siteOf(regrouped, "us_3")).isEqualTo(lost);
        assertThat(siteOf(regrouped, "emea_4")).isEqualTo(new SiteName("emea"));
        assertThat(regrouped.source().sites())
                .as("placements still name the site, which has no server left")
                .extracting(s -> s.name().text())
                .containsExactly("us", "emea", "emea_1,us");
    }

    @Test
    void declaredSiteOrUnknownMemberLeavesTheTopologyUnchanged() {
        assertThat(FailureScope.regroupIfKnown(TOPOLOGY, new SiteName("us"))).isSameAs(TOPOLOGY);
        assertThat(FailureScope.regroupIfKnown(TOPOLOGY, new SiteName("us_1,us_9")))
                .isSameAs(TOPOLOGY);
        assertThat(FailureScope.of(TOPOLOGY, new SiteName("us_1,us_9,mars")).findUnknownMembers(TOPOLOGY))
                .containsExactly("mars", "us_9");
    }

    @Test
    void arbiterCanBeAMemberOfAScope() {
        SiteName lost = new SiteName("emea_1,emea_4");

        assertThat(FailureScope.of(TOPOLOGY, lost).findUnknownMembers(TOPOLOGY)).isEmpty();
        assertThat(siteOf(FailureScope.regroupIfKnown(TOPOLOGY, lost), "emea_4"))
                .isEqualTo(lost);
    }

    private static @Nullable SiteName siteOf(ResolvedTopology topology, String name) {
        return topology.backbone()
                .all()
                .filter(s -> s.name().text().equals(name))
                .findFirst()
                .orElseThrow()
                .site();
    }
}
