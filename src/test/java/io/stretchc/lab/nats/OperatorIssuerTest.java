package io.stretchc.lab.nats;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.Topologies;
import io.stretchc.compiler.resolve.ResolvedTopology;
import io.stretchc.lab.process.LabOperator;
import org.junit.jupiter.api.Test;

class OperatorIssuerTest {
    private static final String KEY = "AA7EO4VQK4WUSWBQ4SVID6M2DA3MV6BP43GAPZMYAJC2WJRMJ3M5HYX4";
    private static final ResolvedTopology TOPOLOGY = Topologies.resolve(Topologies.STRETCH);

    @Test
    void onlyTheAccountsOfTheTopologyAreManaged() {
        LabOperator operator = OperatorIssuer.issue(TOPOLOGY.source(), 3);

        assertThat(operator.accounts().stream().map(account -> account.name() + " " + account.managed()))
                .containsExactly("SYS true", "APP true", "tenant2 false", "tenant3 false");
        assertThat(operator + " " + operator.accounts())
                .doesNotContain("eyJ", operator.systemAccount().userSeed());
    }

    @Test
    void anAccountThatIsNamedByItsKeyKeepsIt() {
        ResolvedTopology topology = Topologies.resolve(Topologies.STRETCH.replace("APP", KEY));

        assertThat(OperatorIssuer.issue(topology.source(), 1).tenants())
                .extracting(LabOperator.Account::id)
                .containsExactly(KEY);
    }

    @Test
    void aTranslatedTopologyNamesAccountsByTheirKeys() {
        LabOperator operator = OperatorIssuer.issue(TOPOLOGY.source(), 3);
        String key = operator.tenants().get(0).id();

        ResolvedTopology translated = operator.translate(TOPOLOGY);

        assertThat(translated.backbone().access().clientAccountNames()).containsExactly(key);
        assertThat(translated.source().streams())
                .extracting(stream -> stream.account().text())
                .containsExactly(key);
        assertThat(operator.translate(translated)).isEqualTo(translated);
    }
}
