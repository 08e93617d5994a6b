package io.stretchc.compiler.check;

import io.stretchc.compiler.resolve.ServerModel;
import io.stretchc.language.diag.Path;
import io.stretchc.language.syntax.Diagnostics;

/** Checks the clusters that sites, servers and placements name. */
final class SuperClusterRules {
    private SuperClusterRules() {}

    /** Returns the key from which a server of the backbone has its cluster: its own, or that of its site. */
    static Path pathOfCluster(ServerModel server, Diagnostics diagnostics) {
        Path own = server.path().child("cluster");
        if (diagnostics.document().findText(own).isPresent()) {
            return own;
        }
        Path site = Path.ROOT
                .child("sites")
                .at(Integer.parseInt(server.path().segments().get(1)))
                .child("cluster");
        return diagnostics.document().findText(site).isPresent()
                ? site
                : server.path().child("name");
    }
}
