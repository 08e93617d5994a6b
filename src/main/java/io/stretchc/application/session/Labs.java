package io.stretchc.application.session;

import io.stretchc.application.lab.LabAccess;
import io.stretchc.application.lab.LabCatalog;
import io.stretchc.driver.process.LocalServerException;
import io.stretchc.lab.process.LabState;
import io.stretchc.nats.Logins;
import java.util.Map;
// REMOVE: application.lab.LabCatalog, LabAccess.loginsTo and LocalCluster.findAppliedTopology

public final class Labs {
    private Labs() {}

    public static LabCatalog of(Map<String, String> environment) throws LocalServerException {
        return LabCatalog.of(environment);
    }

    public static Logins logins(LabState lab, LabState.Cluster cluster) {
        return LabAccess.loginsTo(lab, cluster);
    }
}
