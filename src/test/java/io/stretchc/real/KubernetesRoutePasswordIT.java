package io.stretchc.real;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Pods get a new route password and a replaced stream from one plan. */
final class KubernetesRoutePasswordIT extends OnKubernetes {
    @Test
    @Tag("long")
    void onePlanChangesTheRoutePasswordAndReplacesAStream() throws Exception {
        boot("2.12.15");
        operator.edit("tls: #", "#");
        operator.edit("  cluster: { cert_file", "# cluster: { cert_file");
        operator.edit("name: PROD,", "name: PROD, " + RotationWithReplacement.ROUTES + ",");
        setRoutePassword(RotationWithReplacement.OLD_PASSWORD);
        operator.edit("name: ORDERS,", "name: ORDERS, deny_delete: true,");
        deploy();

        setRoutePassword(RotationWithReplacement.NEW_PASSWORD);
        operator.edit("deny_delete: true", "deny_delete: false");
        new RotationWithReplacement(operator, writer, "PROD", KubernetesOperator.HOSTS).apply();
    }

    private void setRoutePassword(String password) {
        String patch = "--patch={\"stringData\":{\"%s\":\"%s\"}}".formatted(RotationWithReplacement.VARIABLE, password);
        for (String site : KubernetesOperator.SITES) {
            cluster.kubectl(
                    "--namespace=" + KubernetesOperator.namespaceOf(site), "patch", "secret/prod-variables", patch);
        }
    }
}
