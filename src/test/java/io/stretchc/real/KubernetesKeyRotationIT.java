package io.stretchc.real;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Pods get a new encryption key from one plan. */
@Timeout(value = 25, unit = TimeUnit.MINUTES)
final class KubernetesKeyRotationIT extends OnKubernetes {
    @Test
    @Tag("long")
    void onePlanChangesTheKey() throws Exception {
        boot("2.15.4");
        operator.edit("\ndefaults:\n", "\ndefaults:\n  extra: { jetstream: { key: { env: OLD_KEY } } }\n");
        String patch = "--patch={\"stringData\":{\"OLD_KEY\":\"link-Secret-1\",\"NEW_KEY\":\"link-Secret-2\"}}";
        for (String site : KubernetesOperator.SITES) {
            cluster.kubectl(
                    "--namespace=" + KubernetesOperator.namespaceOf(site), "patch", "secret/prod-variables", patch);
        }
        deploy();

        operator.edit("OLD_KEY", "NEW_KEY");
        assertThat(operator.planAndApply().irreversible()).isNotEmpty();

        writer.awaitWrites();
        writer.assertNoAcknowledgedMessageIsLost();
        operator.assertNoChanges();
        operator.assertFilesHaveNoSecrets();
    }
}
