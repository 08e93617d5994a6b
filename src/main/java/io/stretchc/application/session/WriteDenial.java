package io.stretchc.application.session;

import io.stretchc.compiler.conf.ConfException;
import io.stretchc.compiler.conf.ConfReader;
import io.stretchc.compiler.mirroring.SiteView;
import io.stretchc.driver.Hosts;
import java.util.HashSet;
import java.util.Objects;

/**
 * Finds out whether the servers of a mirrored site deny publishing to its streams. Only a plan for both sites may lift
 * that denial, because only it knows whether the other site accepts writes.
 */
public final class WriteDenial {
    private WriteDenial() {}

    /** Returns whether a running server has the denial in its installed configuration. */
    public static boolean isInstalled(LiveHosts hosts) {
        return hosts.hosts().findConfigurations().stream().anyMatch(WriteDenial::isIn);
    }

    static boolean isIn(Hosts.ConfigurationSource source) {
        var denied = new HashSet<Object>();
        try {
            String text = Objects.requireNonNullElse(source.files().text(source.path()), "");
            new ConfReader(source.files(), variable -> null)
                    .read(source.path(), text)
                    .visit((parent, name, value) -> {
                        if (name.equals("deny")) {
                            denied.add(value);
                        }
                    });
        } catch (ConfException e) {
            throw new CommandExitException(ExitCode.INVALID, e.getMessage());
        }
        return denied.contains(SiteView.DENIAL_MARKER);
    }

    /** Returns the console for a command on one cluster: if its site denies writes, the topology then does too. */
    public static Console preserve(Console console, LiveTopology topology, String file) {
        if (console.siteView() == null || !LiveHosts.areUsedBy(topology)) {
            return console;
        }
        try (LiveHosts hosts = LiveHosts.inspect(console, topology.topology(), file)) {
            return isInstalled(hosts) ? impose(console) : console;
        }
    }

    /** Returns a console for which the topology of the selected site denies writes. */
    public static Console impose(Console console) {
        SiteView view = console.siteView();
        return view == null ? console : console.withSiteView(SiteView.denyingWrites(view.site()));
    }
}
