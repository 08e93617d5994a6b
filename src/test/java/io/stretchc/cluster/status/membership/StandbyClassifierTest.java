package io.stretchc.cluster.status.membership;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.Topologies;
import io.stretchc.compiler.check.DerivedStandbys;
import io.stretchc.compiler.resolve.ResolvedTopology;
import io.stretchc.language.topology.ServerVersion;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class StandbyClassifierTest {
    @ParameterizedTest
    @ValueSource(strings = {"", "tags: [rack:1],"})
    void derivedStandInIsDistinguishedFromItsOriginalWithAnyTags(String tags) {
        ResolvedTopology topology = Topologies.resolve("""
                format: 1
                cluster: { name: C, server_version: "2.12.15", unique_tag: "unique:" }
                sites:
                  - { name: a, servers: [{ name: a1, %1$s host: a1 }, { name: a2, %1$s host: a2 }] }
                  - { name: b, servers: [{ name: b1, %1$s host: b1 }, { name: b2, %1$s host: b2 }] }
                accounts:
                  - { name: SYS, system: true, users: [{ user: admin, password: { env: PASSWORD } }] }
                """.formatted(tags));
        var standbys = new StandbyClassifier(topology.backbone());

        assertThat(new DerivedStandbys(topology, new ServerVersion(2, 12, 15)).all())
                .isNotEmpty()
                .allMatch(standIn -> standbys.isStandIn(standIn.name(), standIn.tags()));
        assertThat(topology.backbone().servers()).noneMatch(server -> standbys.isStandIn(server.name(), server.tags()));
    }
}
