package io.stretchc.compiler.mirroring;

import io.stretchc.compiler.resolve.ClusterModel;
import io.stretchc.compiler.resolve.HostPort;
import io.stretchc.compiler.resolve.ResolvedTopology;
import io.stretchc.compiler.resolve.Resolver;
import io.stretchc.compiler.resolve.ServerModel;
import io.stretchc.language.topology.AccountName;
import io.stretchc.language.topology.AccountSpec;
import io.stretchc.language.topology.ClusterSpec;
import io.stretchc.language.topology.KubernetesSettings;
import io.stretchc.language.topology.Lifecycle;
import io.stretchc.language.topology.Mirroring;
import io.stretchc.language.topology.Placement;
import io.stretchc.language.topology.Ports;
import io.stretchc.language.topology.Presence;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.ServerSettings;
import io.stretchc.language.topology.ServerVersion;
import io.stretchc.language.topology.Setting;
import io.stretchc.language.topology.Site;
import io.stretchc.language.topology.SiteName;
import io.stretchc.language.topology.StreamSpec;
import io.stretchc.language.topology.Tls;
import io.stretchc.language.topology.TlsBlock;
import io.stretchc.language.topology.Topology;
import io.stretchc.release.KnownSettings;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * A topology with two mirrored clusters. Each site resolves to an ordinary topology with one cluster, so that everything
 * that works on one cluster works on it.
 *
 * <p>The link does not depend on the roles, so a switchover changes no server. The site whose name sorts first listens,
 * and the other one connects to it with a leaf node connection for each account.
 */
public final class MirroredTopology {
    private static final Ports LISTENER_PORTS = new Ports(Map.of("leaf", 7422));

    /**
     * With these, a server replaces a link whose other end has vanished within 40 s. By default it takes up to six minutes
     * (2.15.4), in which the mirrors stand still even if the other site is back.
     */
    private static final Setting.Block LINK_PINGS = Setting.Block.of(
            "leafnodes",
            new Setting.Block(List.of(
                    new Setting.Entry("ping_interval", new Setting.Text("10s")),
                    new Setting.Entry("ping_max", new Setting.Literal("3")))));

    /**
     * Only the leader of an empty mirror skips to the first sequence of its origin. If the origin then expires a message
     * before the first one arrives, the followers reject that gap as a range, and stop (2.15.4). They accept single skips.
     */
    private static final Setting.Block SINGLE_SKIPS =
            Setting.Block.of("feature_flags", Setting.Block.of("js_raft_delete_range", new Setting.Literal("false")));

    private final Topology source;
    private final Mirroring mirroring;
    private final List<SiteName> sites;

    /** Like {@link #source}, with the streams of applications. The topology of a site never has those. */
    private final Topology complete;

    private MirroredTopology(Topology source, Mirroring mirroring) {
        this(source, mirroring, source);
    }

    private MirroredTopology(Topology source, Mirroring mirroring, Topology complete) {
        this.complete = complete;
        this.source = source;
        this.mirroring = mirroring;
        this.sites = source.sites().stream().map(Site::name).sorted().toList();
    }

    /** Returns empty unless the topology has {@code cluster.mirroring} and two sites, one of which is the primary. */
    public static Optional<MirroredTopology> of(Topology source) {
        Mirroring mirroring = source.cluster().mirroring();
        boolean hasTwoSites = source.sites().size() == 2
                && !source.sites().get(0).name().equals(source.sites().get(1).name());
        return mirroring != null
                        && hasTwoSites
                        && source.site(mirroring.primary()).isPresent()
                ? Optional.of(new MirroredTopology(source, mirroring))
                : Optional.empty();
    }

    /** Returns the topology, with any streams of {@link #withApplicationStreams}. */
    public Topology source() {
        return complete;
    }

    /** Returns the topology as the file has it. */
    public Topology declared() {
        return source;
    }

    /** Returns this topology with streams that applications have created, in place of any earlier ones. */
    public MirroredTopology withApplicationStreams(List<StreamSpec> streams) {
        return new MirroredTopology(
                source,
                mirroring,
                streams.isEmpty()
                        ? source
                        : source.withStreams(Stream.concat(source.streamEntries().stream(), streams.stream())
                                .toList()));
    }

    /** Returns the accounts in which the streams of applications are mirrored too. */
    public List<AccountName> applicationAccounts() {
        return source.access().accounts().stream()
                .filter(AccountSpec::mirrorsAllStreams)
                .map(AccountSpec::name)
                .toList();
    }

    /** Returns whether the standby has, or may get, a mirror. */
    public boolean mirrorsAnyStream() {
        return !applicationAccounts().isEmpty() || source.streams().stream().anyMatch(StreamSpec::isMirrored);
    }

    /** Returns whether an account is linked to the other site. Not only those with streams: a new link needs restarts. */
    public static boolean isLinked(AccountSpec account) {
        return !account.system() && !account.isGlobal() && account.jetstream().enabled();
    }

    public Mirroring mirroring() {
        return mirroring;
    }

    public String name() {
        return source.cluster().name();
    }

    /** Returns both sites, ordered by name. */
    public List<SiteName> sites() {
        return sites;
    }

    public SiteName otherSite(SiteName site) {
        return sites.get(sites.get(0).equals(site) ? 1 : 0);
    }

    /** Returns the name of a site's cluster. nats-server refuses a leaf node connection between clusters of one name. */
    public String clusterName(SiteName site) {
        return name() + "-" + site;
    }

    public Optional<SiteName> findSiteOfCluster(String cluster) {
        return sites.stream().filter(site -> clusterName(site).equals(cluster)).findFirst();
    }

    public Optional<SiteName> findSiteOfServer(ServerName server) {
        return sites.stream()
                .filter(site -> resolve(SiteView.ofServers(site))
                        .backbone()
                        .server(server)
                        .isPresent())
                .findFirst();
    }

    /** Returns the accounts that have declared streams or mirror all, and therefore a {@link ControlBucket}. */
    public List<AccountName> streamAccounts() {
        return Stream.concat(source.streamEntries().stream().map(StreamSpec::account), applicationAccounts().stream())
                .distinct()
                .toList();
    }

    /** Returns the control buckets of a site, with these roles in their metadata. */
    public List<StreamSpec> controlBuckets(SiteName site, SiteRoles roles) {
        int voters = resolve(SiteView.ofServers(site)).backbone().voters().size();
        return streamAccounts().stream()
                .map(account -> ControlBucket.declare(account, site, voters, roles))
                .toList();
    }

    /**
     * Returns both clusters, for compiling them: the listening site as the backbone, and the other as its leaf cluster.
     * The streams of the result are the declared ones, and belong to neither.
     */
    public ResolvedTopology resolveBoth() {
        List<ResolvedTopology> both = sites.stream().map(this::resolveInPlace).toList();
        return new ResolvedTopology(
                source,
                both.get(0).backbone(),
                List.of(both.get(1).backbone()),
                both.get(0).doubts());
    }

    /** The other site stays in the list without its servers, so that the paths of these servers match the file. */
    private ResolvedTopology resolveInPlace(SiteName site) {
        Topology alone = project(SiteView.ofServers(site));
        List<Site> inPlace = source.sites().stream()
                .map(each -> each.name().equals(site) ? alone.sites().get(0) : each.withServers(List.of()))
                .toList();
        return resolve(site, alone.withSites(inPlace));
    }

    /** Returns the topology of a site with only the declared streams, in the form that they have there. */
    public ResolvedTopology resolveDeclared(SiteName site, SiteName primary) {
        SiteRoles roles = SiteRoles.initial(primary);
        List<String> buckets = controlBuckets(site, roles).stream()
                .map(StreamSpec::qualifiedName)
                .toList();
        return resolve(SiteView.of(site, roles).omitting(buckets));
    }

    /** Returns the ordinary topology of one site. */
    public ResolvedTopology resolve(SiteView view) {
        return resolve(view.site(), project(view));
    }

    private ResolvedTopology resolve(SiteName site, Topology projected) {
        ResolvedTopology resolved = Resolver.resolve(projected, List.of());
        ClusterModel cluster =
                resolved.backbone().asMirroredSite(name() + "/" + site, isListener(site) ? List.of() : linkRemotes());
        return new ResolvedTopology(projected, cluster, List.of(), resolved.doubts());
    }

    private boolean isListener(SiteName site) {
        return site.equals(sites.get(0));
    }

    private List<ClusterModel.LeafRemote> linkRemotes() {
        List<HostPort> addresses = resolve(SiteView.ofServers(sites.get(0))).backbone().servers().stream()
                .map(server -> new HostPort(
                        server.host(), Objects.requireNonNull(server.ports().leaf())))
                .toList();
        boolean usesTls = siteTls().forKind("leaf") != null;
        return SiteAccess.linkedAccounts(source).stream()
                .map(AccountSpec::name)
                .map(account -> new ClusterModel.LeafRemote(
                        account, addresses, null, null, usesTls, SiteAccess.linkCredentials(mirroring, account)))
                .toList();
    }

    private Topology project(SiteView view) {
        Lifecycle lifecycle = source.lifecycle().forSite(view.site());
        return project(
                view,
                lifecycle.kind() == Lifecycle.Kind.KUBERNETES
                        ? lifecycle.withMirroredSites(describePods(otherSite(view.site())))
                        : lifecycle);
    }

    private KubernetesSettings.MirroredSites describePods(SiteName other) {
        Topology projected =
                project(SiteView.ofServers(other), source.lifecycle().forSite(other));
        List<String> hosts = Resolver.resolve(projected, List.of()).backbone().servers().stream()
                .map(ServerModel::host)
                .toList();
        return new KubernetesSettings.MirroredSites(
                name(), other, source.lifecycle().kubernetes().targetOf(other), hosts);
    }

    private Topology project(SiteView view, Lifecycle lifecycle) {
        SiteName site = view.site();
        ClusterSpec declared = source.cluster();
        var cluster = new ClusterSpec(
                clusterName(site),
                site.text(),
                declared.version(),
                declared.uniqueTag(),
                declared.routes(),
                declared.routeCredentials(),
                declared.recovery(),
                declared.fencing(),
                null);
        return new Topology(
                cluster,
                defaultsOf(site),
                List.of(source.site(site).orElseThrow()),
                source.placements().stream()
                        .map(placement -> new Placement(
                                placement.name(), placement.cluster(), placement.tags(), null, placement.fallbacks()))
                        .toList(),
                new SiteAccess(source, mirroring, site).derive(view),
                null,
                streamsOf(view),
                List.of(),
                null,
                siteTls(),
                lifecycle,
                source.accepted());
    }

    private ServerSettings defaultsOf(SiteName site) {
        ServerVersion version = source.cluster().version();
        ServerSettings defaults = source.defaults();
        for (Setting.Block settings : List.of(LINK_PINGS, SINGLE_SKIPS)) {
            if (version != null
                    && KnownSettings.findUnsupported(settings, version).isEmpty()) {
                defaults = defaults.withDefaultExtra(settings);
            }
        }
        return isListener(site) ? defaults.withDefaultPorts(LISTENER_PORTS) : defaults;
    }

    /** Without {@code tls.leaf}, the link uses the certificates of the routes, which servers also present to each other. */
    private Tls siteTls() {
        TlsBlock routes = source.tls().forKind("cluster");
        if (routes == null || source.tls().forKind("leaf") != null) {
            return source.tls();
        }
        var blocks = new LinkedHashMap<>(source.tls().blocks());
        blocks.put(
                "leaf",
                new TlsBlock(
                        routes.certificates(),
                        routes.listsCertificates(),
                        routes.caFile(),
                        /* caBundleFile= */ null,
                        /* verify= */ true,
                        /* verifyAndMap= */ false,
                        routes.timeout(),
                        /* handshakeFirst= */ false,
                        Setting.Block.EMPTY));
        return new Tls(blocks);
    }

    /** The control buckets come last, so that the other streams keep their positions in the file. */
    private List<StreamSpec> streamsOf(SiteView view) {
        SiteRoles roles = view.roles();
        if (roles == null) {
            return List.of();
        }
        Set<String> omitted = Set.copyOf(view.omittedStreams());
        Stream<StreamSpec> declared =
                source.streamEntries().stream().flatMap(stream -> inRole(stream, view.site(), roles).stream());
        return Stream.concat(declared, controlBuckets(view.site(), roles).stream())
                .filter(stream -> !omitted.contains(stream.qualifiedName()))
                .toList();
    }

    private Optional<StreamSpec> inRole(StreamSpec stream, SiteName site, SiteRoles roles) {
        if (site.equals(roles.primary()) || stream.presence() == Presence.ABSENT) {
            return Optional.of(stream);
        }
        return stream.isMirrored()
                ? Optional.of(new RequiredLimits(source).addTo(StreamForms.mirror(stream, roles.primary())))
                : Optional.empty();
    }
}
