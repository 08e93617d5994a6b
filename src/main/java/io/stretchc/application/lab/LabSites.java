package io.stretchc.application.lab;

import io.stretchc.compiler.mirroring.SiteRoles;
import io.stretchc.driver.process.LocalServerException;
import io.stretchc.driver.process.Processes;
import io.stretchc.lab.nats.RecordedRoles;
import io.stretchc.lab.process.LabState;
import io.stretchc.language.topology.SiteName;
import io.stretchc.platform.text.Messages;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Optional;

/** Selects a site of a lab with mirrored clusters. */
public record LabSites(LabState lab) {

    /** Returns a lab that has only this site. */
    public LabState select(SiteName site) throws LocalServerException {
        return lab.findSite(site)
                .orElseThrow(() -> LocalServerException.invalid(LabAccess.describeMissingSite(lab, site)));
    }

    /** Selects the primary, according to the newest roles that a running site has recorded. */
    public LabState selectPrimary() throws LocalServerException {
        var recorded = new ArrayList<SiteRoles>();
        for (SiteName site : lab.mirroredSites()) {
            readRoles(select(site), site).ifPresent(recorded::add);
        }
        return select(recorded.stream()
                .max(Comparator.comparingLong(SiteRoles::epoch))
                .orElseThrow(
                        () -> LocalServerException.unreachable(Messages.format("""
                        the primary of lab `%s` is unknown: no running site has recorded its role

                        Add `--in-site` with one of %s.""", lab.name(), lab.mirroredSites())))
                .primary());
    }

    private static Optional<SiteRoles> readRoles(LabState siteLab, SiteName site) {
        if (Processes.findRunning(siteLab.servers()).isEmpty()) {
            return Optional.empty();
        }
        return LabAccess.connectionSettingsFor(siteLab, siteLab.backbone()).accounts().values().stream()
                .map(account -> RecordedRoles.read(account, site))
                .filter(Optional::isPresent)
                .findFirst()
                .orElse(Optional.empty());
    }
}
