package io.stretchc.driver.kubernetes;

import static io.stretchc.driver.kubernetes.MirroredExample.WEST;
import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.compiler.mirroring.SiteView;
import io.stretchc.driver.HostException;
import io.stretchc.driver.Hosts;
import java.util.List;
import org.junit.jupiter.api.Test;

class LinkUrlsTest {
    private static final String URL = "nats-leaf://link-APP:link%2FSecret%401@east-0.east-headless.nats-east.svc:7422";

    private final MirroredExample sites = new MirroredExample();

    @Test
    void theFileOfAPodHasTheUrlsWithThePasswordOfTheSecret() {
        assertThat(sites.file(WEST, "west-0.conf")).contains("urls: [\"" + URL + "\", ");
    }

    @Test
    void plansReadTheFileWithoutThePassword() {
        try (KubernetesHosts hosts = inspectWest()) {
            assertThat(hosts.findConfigurations())
                    .hasSize(3)
                    .allSatisfy(source -> assertThat(source.files().text(source.path()))
                            .contains("urls: $LINK_PASSWORD_APP\n")
                            .doesNotContain("Secret%40"));
        }
    }

    @Test
    void anotherPasswordInTheSecretRestartsTheServersWithoutShowingIt() throws HostException {
        assertThat(findChanges()).isEmpty();

        sites.kubernetes.setVariable("LINK_PASSWORD", "otherSecret");

        assertThat(findChanges())
                .hasSize(3)
                .allMatch(Hosts.InstalledChange::needsRestart)
                .asString()
                .doesNotContain("Secret");
    }

    @Test
    void thePasswordOfTheOperatorCountsOnlyIfTheSecretHasNone() throws HostException {
        sites.environment.put("LINK_PASSWORD", "mistyped");
        assertThat(findChanges()).isEmpty();

        sites.kubernetes.delete("secret/prod-variables");
        assertThat(findChanges()).hasSize(3);
    }

    @Test
    void theOutputOfAServerLosesTheEncodedPassword() {
        assertThat(UrlVariables.redact("cannot parse " + URL))
                .contains("link-APP:***@east-0")
                .doesNotContain("Secret");
    }

    private List<Hosts.InstalledChange> findChanges() throws HostException {
        try (KubernetesHosts hosts = inspectWest()) {
            return hosts.findChanges();
        }
    }

    private KubernetesHosts inspectWest() {
        return sites.inspect(SiteView.ofServers(WEST));
    }
}
