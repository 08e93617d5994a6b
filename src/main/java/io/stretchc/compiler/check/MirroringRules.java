package io.stretchc.compiler.check;

import io.stretchc.compiler.mirroring.MirroredTopology;
import io.stretchc.compiler.mirroring.SiteRoles;
import io.stretchc.compiler.mirroring.SiteView;
import io.stretchc.compiler.resolve.ResolvedTopology;
import io.stretchc.language.diag.Code;
import io.stretchc.language.diag.Path;
import io.stretchc.language.syntax.Diagnostics;
import io.stretchc.language.syntax.SourceDocument;
import io.stretchc.language.syntax.SourceNode;
import io.stretchc.language.topology.AccountName;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.ServerVersion;
import io.stretchc.language.topology.Site;
import io.stretchc.language.topology.SiteName;
import io.stretchc.language.topology.Topology;
import io.stretchc.release.ServerFact;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Checks a topology with {@code cluster.mirroring}: first as a whole, then each site as the primary. */
final class MirroringRules {
    private static final Path BLOCK = Path.ROOT.child("cluster").child("mirroring");

    /** A site's name is also a JetStream domain and part of the name of a bucket. */
    private static final Pattern SITE_NAME = Pattern.compile("[A-Za-z0-9_-]+");

    private final Topology source;
    private final Diagnostics diagnostics;

    private MirroringRules(Topology source, Diagnostics diagnostics) {
        this.source = source;
        this.diagnostics = diagnostics;
    }

    /** Checks the topology. The rules for one cluster need a topology from which the two can be derived. */
    static void check(ResolvedTopology topology, List<Rule> clusterRules, Diagnostics diagnostics) {
        var rules = new MirroringRules(topology.source(), diagnostics);
        if (!topology.doubts().isEmpty()) {
            return;
        }
        rules.checkSites();
        rules.checkOtherLinks();
        rules.checkVersion();
        PromotionRules.check(topology.source(), diagnostics);
        MirroredTopology.of(topology.source()).ifPresent(mirrored -> {
            new PortRules().check(topology, diagnostics);
            rules.checkLink(topology);
            mirrored.sites().forEach(site -> rules.checkSite(mirrored, site, clusterRules));
        });
    }

    private void checkSite(MirroredTopology mirrored, SiteName site, List<Rule> clusterRules) {
        var findings = new Diagnostics(documentOf(site));
        ResolvedTopology asPrimary = mirrored.resolve(SiteView.of(site, SiteRoles.initial(site)));
        clusterRules.forEach(rule -> rule.check(asPrimary, findings));
        // A cluster that is confined to one site is the point of this design.
        findings.sorted().stream()
                .filter(finding -> finding.code() != Code.QM102)
                .forEach(diagnostics::add);
    }

    /** Returns the document in which a site is the only one, as in the topology of that site. */
    private SourceDocument documentOf(SiteName site) {
        SourceDocument document = diagnostics.document();
        int index = source.sites().indexOf(source.site(site).orElseThrow());
        var root = (SourceNode.Mapping) document.root();
        List<SourceNode.Entry> entries = root.entries().stream()
                .map(entry -> entry.key().text().equals("sites") && entry.value() instanceof SourceNode.Sequence sites
                        ? new SourceNode.Entry(
                                entry.key(),
                                new SourceNode.Sequence(List.of(sites.items().get(index)), sites.span()))
                        : entry)
                .toList();
        return new SourceDocument(document.file(), new SourceNode.Mapping(entries, root.span()));
    }

    private void checkSites() {
        Path sites = Path.ROOT.child("sites");
        List<SiteName> names =
                source.sites().stream().map(Site::name).distinct().toList();
        if (names.size() != 2 || source.sites().size() != 2) {
            diagnostics.add(
                    Code.MR101,
                    sites,
                    """
                    Mirroring needs exactly two sites with different names, but the topology has %s.

                    Declare a primary site and a standby site.""",
                    source.sites().stream().map(Site::name).toList());
        }
        SiteName primary = Objects.requireNonNull(source.cluster().mirroring()).primary();
        if (!names.contains(primary)) {
            diagnostics.add(Code.TP105, BLOCK.child("primary"), """
                    Site `%s` is not declared.

                    Use one of %s.""", primary, names);
        }
        var serverNames = new HashSet<ServerName>();
        sites.forEachItem(source.sites(), (site, path) -> {
            checkSite(site, path);
            path.child("servers").forEachItem(site.servers(), (server, serverPath) -> {
                if (serverNames.contains(server.name())) {
                    diagnostics.add(Code.TP101, serverPath.child("name"), """
                            Both sites have a server named `%s`.

                            Give each server a name of its own.""", server.name());
                }
            });
            site.servers().forEach(server -> serverNames.add(server.name()));
        });
    }

    private void checkSite(Site site, Path path) {
        if (!SITE_NAME.matcher(site.name().text()).matches()) {
            diagnostics.add(Code.MR101, path.child("name"), """
                    The site name `%s` cannot be a JetStream domain.

                    Use only letters, digits, `-` and `_`.""", site.name());
        }
        if (site.servers().isEmpty()) {
            diagnostics.add(Code.MR101, path, """
                    Site `%s` has no servers, so it cannot be a cluster.

                    Declare its servers.""", site.name());
        }
        if (!site.arbiters().isEmpty() || !site.standIns().isEmpty()) {
            diagnostics.add(Code.MR101, path, """
                    The arbiters and stand-ins of site `%s` have no use: mirrored sites share no quorum.

                    Remove them.""", site.name());
        }
    }

    private void checkOtherLinks() {
        if (source.cluster().domain() != null) {
            diagnostics.add(Code.MR101, Path.ROOT.child("cluster").child("domain"), """
                    Mirrored clusters cannot share a JetStream domain: each has the name of its site.

                    Remove `domain`.""");
        }
        if (source.access().operator() != null) {
            diagnostics.add(Code.MR101, Path.ROOT.child("operator").key(), """
                    Mirroring does not support operator mode: stretchc cannot issue the users of the link.

                    Declare the accounts in the topology, or stretch one cluster over the sites.""");
        }
        Stream.of("leaf_clusters", "leaf_listener", "gateway", "hubs")
                .filter(diagnostics.document()::has)
                .forEach(key -> diagnostics.add(Code.MR101, Path.ROOT.child(key).key(), """
                        Mirroring cannot be combined with `%s`: a cluster that connects to both sites would carry \
                        messages and acknowledgements between them.

                        Remove `%s`, or stretch one cluster over the sites.""", key, key));
    }

    private void checkVersion() {
        ServerVersion version = source.cluster().version();
        if (version != null && !ServerFact.CONSUMERS_CAN_BE_RESET.isTrueFor(version)) {
            diagnostics.add(Code.MR101, BLOCK, """
                    Consumers could not resume after a promotion: nats-server %s cannot reset their positions.

                    Use nats-server 2.14 or later.""", version);
        }
    }

    private void checkLink(ResolvedTopology both) {
        if (both.backbone().tls().forKind("leaf") == null) {
            diagnostics.add(Code.NW201, BLOCK, """
                    The link between the sites is not encrypted.

                    Add `tls.cluster` or `tls.leaf`, and install a certificate on every server.""");
        }
        var accountByVariable = new HashMap<String, AccountName>();
        both.leafClusters().get(0).remotes().stream()
                .flatMap(remote -> Stream.ofNullable(remote.link()))
                .forEach(link -> {
                    AccountName other = accountByVariable.putIfAbsent(link.urlsVariable(), link.account());
                    if (other != null && !other.equals(link.account())) {
                        diagnostics.add(
                                Code.MR101,
                                Path.ROOT.child("accounts").key(),
                                """
                                The links of accounts `%s` and `%s` would share the variable `%s`.

                                Rename one of the accounts.""",
                                other,
                                link.account(),
                                link.urlsVariable());
                    }
                });
    }
}
