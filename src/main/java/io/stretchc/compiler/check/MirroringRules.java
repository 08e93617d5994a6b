package io.stretchc.compiler.check;

import io.stretchc.compiler.compile.StreamRequest;
import io.stretchc.compiler.mirroring.MirroredTopology;
import io.stretchc.compiler.resolve.ResolvedTopology;
import io.stretchc.language.diag.Code;
import io.stretchc.language.diag.Diagnostic;
import io.stretchc.language.diag.Path;
import io.stretchc.language.jetstream.DeclaredSettings;
import io.stretchc.language.syntax.Diagnostics;
import io.stretchc.language.topology.AccountSpec;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.ServerVersion;
import io.stretchc.language.topology.Site;
import io.stretchc.language.topology.SiteName;
import io.stretchc.language.topology.TlsBlock;
import io.stretchc.language.topology.Topology;
import io.stretchc.release.ServerFact;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Checks a topology with {@code cluster.mirroring}: first as a whole, then each site as the primary. */
final class MirroringRules {
    private static final Pattern NAMED_CLUSTER =
            Pattern.compile("(placements/\\d+|sites/\\d+(/servers/\\d+)?)/cluster");
    private static final Path BLOCK = Path.ROOT.child("cluster").child("mirroring");

    /** A site's name is also a JetStream domain and part of the name of a bucket. */
    private static final Pattern SITE_NAME = Pattern.compile("[A-Za-z0-9_][A-Za-z0-9_-]*");

    private final Topology source;
    private final Diagnostics diagnostics;

    private MirroringRules(Topology source, Diagnostics diagnostics) {
        this.source = source;
        this.diagnostics = diagnostics;
    }

    /** Checks the topology. The rules for one cluster need a topology from which the two can be derived. */
    static void check(ResolvedTopology topology, List<Rule> clusterRules, Diagnostics diagnostics) {
        if (!topology.doubts().isEmpty()) {
            return;
        }
        var rules = new MirroringRules(topology.source(), diagnostics);
        rules.checkSites();
        checkAccounts(
                topology.source(),
                account -> !MirroredTopology.isLinked(account),
                "it has no streams that can be linked to the other site",
                diagnostics);
        rules.checkOtherLinks();
        rules.checkVersion();
        rules.checkClusterReferences();
        rules.checkNamedClusters();
        PromotionRules.check(topology.source(), diagnostics);
        MirroredTopology.of(topology.source()).ifPresent(mirrored -> {
            ResolvedTopology both = mirrored.resolveBoth();
            new DerivedObjectRules(mirrored, diagnostics).check(both);
            if (!preventsDerivation(diagnostics.sorted())) {
                rules.checkLinkEncryption(both);
                new MirroredSiteRules(mirrored, clusterRules, diagnostics).check(both);
            }
        });
    }

    /** Returns whether one of the findings keeps the rules for one cluster from running. */
    static boolean preventsDerivation(List<Diagnostic> findings) {
        return findings.stream().anyMatch(finding -> finding.code() == Code.MR101);
    }

    /** Checks a topology without {@code cluster.mirroring}. */
    static void checkUnmirrored(Topology topology, Diagnostics diagnostics) {
        checkAccounts(topology, account -> true, "the topology has no `cluster.mirroring`", diagnostics);
        Path.ROOT.child("streams").forEachItem(topology.streamEntries(), (stream, path) -> {
            Path setting = path.child("mirroring");
            if (diagnostics.document().findText(setting).isPresent()) {
                diagnostics.add(Code.MR101, setting.key(), """
                        `mirroring` has no effect on stream `%s`: the topology has no `cluster.mirroring`.

                        Remove the key, or add `cluster.mirroring`.""", stream.qualifiedName());
            }
        });
    }

    private static void checkAccounts(
            Topology topology, Predicate<AccountSpec> cannotMirror, String cause, Diagnostics diagnostics) {
        Path.ROOT.child("accounts").forEachItem(topology.access().accounts(), (account, path) -> {
            if (account.mirrorsAllStreams() && cannotMirror.test(account)) {
                diagnostics.add(Code.MR101, path.child("mirroring").key(), """
                `mirroring` has no effect on account `%s`: %s.

                Remove the key.""", account.name(), cause);
            }
        });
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
            diagnostics.add(Code.MR101, BLOCK.child("primary"), """
                    The primary site `%s` is not declared.

                    Use one of %s.""", primary, names);
        }
        var serverNames = new HashSet<ServerName>();
        sites.forEachItem(source.sites(), (site, path) -> {
            checkSite(site, path);
            path.child("servers").forEachItem(site.servers(), (server, serverPath) -> {
                if (serverNames.contains(server.name())) {
                    diagnostics.add(Code.MR101, serverPath.child("name"), """
                            Both sites have a server named `%s`.

                            Give each server a name of its own.""", server.name());
                }
            });
            site.servers().forEach(server -> serverNames.add(server.name()));
        });
    }

    private void checkSite(Site site, Path path) {
        if (!SITE_NAME.matcher(site.name().text()).matches()
                || NameRules.RESERVED_DOMAIN.matcher(site.name().text()).matches()) {
            diagnostics.add(Code.MR101, path.child("name"), """
                    The site name `%s` cannot be a JetStream domain.

                    Use only letters, digits, `_` and `-`. Do not begin with `-`, and avoid `ACK`, `EVENT`, `FC` and `SNAPSHOT`.""", site.name());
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
        TlsBlock leafTls = source.tls().forKind("leaf");
        if (leafTls != null && leafTls.verifyAndMap()) {
            diagnostics.add(Code.MR101, Path.ROOT.child("tls").child("leaf").child("verify_and_map"), """
                    The sites could not connect: each account has a link with its own user, but a server has one certificate.

                    Use `verify` instead of `verify_and_map`.""");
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

    /** Reports the settings that assume one cluster over both sites. */
    private void checkClusterReferences() {
        Path.ROOT.child("placements").forEachItem(source.placements(), (placement, path) -> {
            if (placement.preferredSite() != null) {
                diagnostics.add(Code.MR101, path.child("preferred_site").key(), """
                        Placement `%s` cannot prefer a site: each site places its own replicas of a stream.

                        Remove `preferred_site`. `cluster.mirroring.primary` selects the site that accepts writes.""", placement.name());
            }
        });
        source.streamsByPath().forEach((path, stream) -> {
            DeclaredSettings settings = stream.config().settings();
            if (settings.isSet(StreamRequest.PLACEMENT_CLUSTER)) {
                diagnostics.add(
                        Code.MR101,
                        path.child(settings.keyOf(StreamRequest.PLACEMENT_CLUSTER)),
                        """
                        Stream `%s` cannot be placed in one cluster: either site may become the primary.

                        Remove the name of the cluster.""",
                        stream.qualifiedName());
            }
        });
        Path.ROOT
                .child("accounts")
                .forEachItem(
                        source.access().accounts(),
                        (account, path) -> path.child("mappings").forEachItem(account.mappings(), this::checkMapping));
    }

    private void checkNamedClusters() {
        diagnostics.document().visitScalars((key, path, name) -> {
            if (NAMED_CLUSTER.matcher(String.join("/", path.segments())).matches()) {
                diagnostics.add(Code.MR101, path.key(), """
                        Mirroring cannot be combined with a named cluster, here `%s`: mirrored sites are independent
                        clusters, whereas named ones share a meta group.

                        Remove `cluster` here, or remove `cluster.mirroring` and declare mirrors among the streams.""", name);
            }
        });
    }

    private void checkMapping(AccountSpec.Mapping mapping, Path path) {
        if (source.cluster().name().equals(mapping.cluster())) {
            diagnostics.add(Code.MR101, path.child("cluster"), """
                    The mapping of `%s` would never apply: no cluster is named `%s`, because each has its site in its name.

                    Remove `cluster`, or replace it with `site`.""", mapping.subject(), mapping.cluster());
        }
    }

    private void checkLinkEncryption(ResolvedTopology both) {
        if (both.backbone().tls().forKind("leaf") == null) {
            diagnostics.add(Code.NW201, BLOCK, """
                    The link between the sites is not encrypted.

                    Add `tls.cluster` or `tls.leaf`, and install a certificate on every server.""");
        }
    }
}
