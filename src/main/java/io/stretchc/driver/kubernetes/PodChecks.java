package io.stretchc.driver.kubernetes;

import com.google.errorprone.annotations.FormatMethod;
import com.google.errorprone.annotations.FormatString;
import io.stretchc.compiler.compile.PeerUrls;
import io.stretchc.compiler.compile.PodLayout;
import io.stretchc.compiler.resolve.RouteAuthorization;
import io.stretchc.compiler.resolve.ServerModel;
import io.stretchc.driver.CompiledServer;
import io.stretchc.driver.HostException;
import io.stretchc.driver.HostProblem;
import io.stretchc.driver.HostProblem.Kind;
import io.stretchc.language.topology.ServerVersion;
import io.stretchc.language.topology.TlsBlock;
import io.stretchc.platform.text.Messages;
import io.stretchc.platform.tls.CertificateNames;
import io.stretchc.recovery.plan.Plan;
import io.stretchc.recovery.run.PlanGoal;
import io.stretchc.recovery.steps.Action;
import io.stretchc.recovery.steps.Trait;
import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Checks that the actions of a plan on one server can succeed. Each server reports its first problem. */
final class PodChecks {
    private static final String HELM_REMEDY =
            "Run `helm upgrade --install` with the values from `stretchc compile --format helm`.";

    private final KubernetesHosts hosts;
    private final Plan plan;
    private final Map<List<Object>, ServerVersion> versionsByImage = new HashMap<>();

    /** A failed check. */
    private static final class ProblemException extends HostException {
        private final HostProblem.Kind problem;

        @FormatMethod
        ProblemException(HostProblem.Kind problem, @FormatString String text, @Nullable Object... values) {
            super(Messages.format(text, values));
            this.problem = problem;
        }
    }

    PodChecks(KubernetesHosts hosts, Plan plan) {
        this.hosts = hosts;
        this.plan = plan;
    }

    List<HostProblem> check(ServerPod server, List<Action> actions) {
        try {
            KubernetesSite.Objects objects = hosts.inspection(server.site()).objects();
            boolean onlyCopies =
                    actions.stream().noneMatch(action -> action.serversToCopy().isEmpty());
            if (!server.workload().isStandby() && !onlyCopies) {
                checkRelease(server, objects, actions);
            }
            if (actions.stream()
                    .anyMatch(action -> action.startedServer() != null || action.restartedServer() != null)) {
                checkImage(server, objects, actions);
            }
            if (actions.stream()
                    .anyMatch(action -> action.startedServer() != null || action.is(Trait.CONFIGURES_SERVER))) {
                checkConfiguration(server, objects);
                checkBootCheck(server);
            } else if (actions.stream().anyMatch(action -> action.restartedServer() != null)) {
                checkInstalledConfiguration(server, objects);
            }
            if (actions.stream().anyMatch(this::returnsWithStore)) {
                checkData(server);
            }
            return List.of();
        } catch (ProblemException e) {
            return List.of(new HostProblem(server.pod(), e.problem, e.getMessage()));
        } catch (HostException e) {
            return List.of(new HostProblem(server.pod(), Kind.ACCESS, e.getMessage()));
        }
    }

    private static void checkRelease(ServerPod server, KubernetesSite.Objects objects, List<Action> actions)
            throws HostException {
        boolean onlyStops = actions.stream().allMatch(action -> action.is(Trait.STOPS_SERVER));
        Pod pod = objects.pod(server.workload()).orElse(null);
        StatefulSet set = objects.statefulSet(server.workload()).orElse(null);
        if (set == null || pod == null) {
            if (onlyStops) {
                return;
            }
            throw new ProblemException(Kind.NOT_MANAGED, "The pod does not exist. %s", HELM_REMEDY);
        }
        PodLayout layout = server.site().layout();
        if (set.template().isManaged() && !set.template().mounts(layout.serversSecret())) {
            throw new ProblemException(
                    Kind.NOT_MANAGED,
                    """
                    The StatefulSet `%s` does not take its configurations from the Secret `%s`. If you have renamed its site,
                    set `lifecycle.sites.%s.former_name` and plan again. Otherwise: %s""",
                    set.name(),
                    layout.serversSecret(),
                    server.site().name(),
                    HELM_REMEDY);
        }
        Optional<String> deviation = findDeviation(set, layout);
        if (deviation.isPresent()) {
            throw new ProblemException(
                    Kind.NOT_MANAGED, "The StatefulSet `%s` %s. %s", set.name(), deviation.get(), HELM_REMEDY);
        }
        if (onlyStops) {
            return;
        }
        // A server that leaves the topology gets other tags before it stops, but never restarts.
        if (server.findCompiled().isPresent()) {
            checkStore(server.compiled().model().storeDir(), set);
        }
        boolean changesFileFirst = actions.stream()
                .takeWhile(action -> action.restartedServer() == null)
                .anyMatch(action -> action.retaggedServer() != null);
        if (changesFileFirst && !pod.template().isManaged()) {
            throw new ProblemException(Kind.NOT_MANAGED, """
                    The pod still runs the chart's own configuration, which stretchc cannot reload. Adopt it first with
                    `stretchc plan` and no options.""");
        }
        if (actions.stream().anyMatch(action -> action.startedServer() != null) && !pod.isRunning()) {
            throw new ProblemException(Kind.ACCESS, "The pod %s. Wait until it runs.", pod.describeState());
        }
    }

    private boolean returnsWithStore(Action action) {
        return action.startedServer() != null
                && !action.needsEmptyStore()
                && !PlanGoal.of(plan).findServersWithNewStores().contains(action.startedServer());
    }

    /** A pod waits for its file, so its volume can be read before the server starts. */
    static void checkData(ServerPod server) throws HostException {
        ServerModel model = server.compiled().model();
        if (model.votes() && !server.workload().isStandby() && !server.shell().hasData(model.storeDir())) {
            throw new ProblemException(Kind.STORE_EMPTY, """
                    Streams could come back empty: pod `%s` has no data in `%s`. Give it its former volume claim, then
                    apply again.""", server.pod(), model.storeDir());
        }
    }

    /** The next pod reads the Secrets again, and they may have lost a variable or a file since this one started. */
    private void checkInstalledConfiguration(ServerPod server, KubernetesSite.Objects objects) throws HostException {
        Optional<String> installed = objects.secret().file(server.pod());
        if (installed.isPresent()) {
            KubernetesSite site = server.site();
            test(
                    server,
                    installed.get(),
                    site.readSecret(site.layout().variablesSecret()),
                    site.readSecret(site.layout().filesSecret()));
        }
    }

    private void test(ServerPod server, String configuration, Map<String, String> variables, Map<String, String> files)
            throws HostException {
        Optional<String> rejection = Release.findNear(server, hosts).shell().test(configuration, variables, files);
        if (rejection.isPresent()) {
            throw new ProblemException(
                    Kind.CONFIGURATION,
                    """
                    nats-server rejects the configuration: %s. Certificates and included files belong in the Secret `%s`.""",
                    server.site().redact(rejection.get()),
                    server.site().layout().filesSecret());
        }
    }

    private static void checkStore(String store, StatefulSet set) throws ProblemException {
        if (!set.persists(store)) {
            throw new ProblemException(Kind.NOT_MANAGED, """
                    A restart would lose the store: `%s` is on no volume claim of the StatefulSet `%s`. Set `store_dir` to
                    the chart's `config.jetstream.fileStore.dir`.""", store, set.name());
        }
    }

    private static Optional<String> findDeviation(StatefulSet set, PodLayout layout) {
        if (!set.template().isManaged()) {
            return Optional.of(
                    "does not take its configurations from the Secret " + Messages.quote(layout.serversSecret()));
        }
        if (!set.replacesPodsOnlyOnDelete()) {
            return Optional.of("restarts pods by itself, because its update strategy is not `OnDelete`");
        }
        return set.template().hasContainer("reloader")
                ? Optional.of("has a reloader, which would reload servers outside a plan")
                : Optional.empty();
    }

    /** Every new pod gets the image of the template, so a mere restart must not change it. */
    private void checkImage(ServerPod server, KubernetesSite.Objects objects, List<Action> actions)
            throws HostException {
        Optional<ServerVersion> upgrade =
                actions.stream().map(Action::installs).filter(Objects::nonNull).findFirst();
        if (server.workload().isStandby() && upgrade.isEmpty()) {
            return; // It keeps its image, or gets that of a running pod.
        }
        PodTemplate template = server.workload().isStandby()
                ? Release.findNear(server, hosts).statefulSet().template()
                : objects.statefulSet(server.workload()).orElseThrow().template();
        PodTemplate running = objects.pod(server.workload()).map(Pod::template).orElse(template);
        boolean starts = actions.stream().anyMatch(action -> action.startedServer() != null);
        if (upgrade.isPresent() || starts) {
            PodTemplate next = upgrade.isPresent() ? template : running;
            checkVersion(server, next, objects, upgrade.orElse(plan.version()));
        } else if (!running.image().equals(template.image())) {
            checkVersion(server, template, objects, findVersion(server.site(), running, objects));
        }
    }

    private void checkVersion(
            ServerPod server, PodTemplate template, KubernetesSite.Objects objects, ServerVersion expected)
            throws HostException {
        ServerVersion actual = findVersion(server.site(), template, objects);
        if (!actual.equals(expected)) {
            throw new ProblemException(Kind.BINARY, """
                    The plan needs nats-server %s, but the image `%s` has %s. Run `helm upgrade` with `--set
                    container.image.tag=%s-alpine`, and delete any pod that waits with the other image. To upgrade the
                    cluster, use `stretchc plan --upgrade-to`.""", expected, template.image(), actual, expected);
        }
    }

    private synchronized ServerVersion findVersion(
            KubernetesSite site, PodTemplate template, KubernetesSite.Objects objects) throws HostException {
        List<Object> key = List.of(site.name(), template.image());
        ServerVersion version = versionsByImage.get(key);
        if (version == null) {
            version = new ImageCheck(site, hosts.clock()).findVersion(template, objects);
            versionsByImage.put(key, version);
        }
        return version;
    }

    private void checkConfiguration(ServerPod server, KubernetesSite.Objects objects) throws HostException {
        KubernetesSite site = server.site();
        Release release = Release.findNear(server, hosts);
        CompiledServer compiled = server.compiled();
        var variables = new TreeMap<>(site.readSecret(site.layout().variablesSecret()));
        variables.keySet().retainAll(compiled.variables());
        List<String> missing = compiled.variables().stream()
                .filter(name -> !objects.urls().hasVariable(name))
                .filter(name -> !variables.containsKey(name)
                        && !release.statefulSet().template().variables().contains(name))
                .toList();
        boolean mayHaveOthers =
                compiled.definesVariables() || release.statefulSet().template().importsSeveralSources();
        if (!missing.isEmpty() && !mayHaveOthers) {
            throw new ProblemException(
                    Kind.VARIABLE, """
                    The configuration needs %s. Add [it|them] to the Secret `%s` of site `%s`.""", missing, site.layout().variablesSecret(), site.name());
        }
        Optional<PeerUrls> outdated = Optional.ofNullable(RouteAuthorization.routesVariable(compiled.model()))
                .flatMap(name -> PeerUrls.find(hosts.cluster(), compiled.model(), name))
                .filter(urls -> plan.topology().endsIntermediates() && urls.isSetWithOtherCredentials(variables::get));
        if (outdated.isPresent()) {
            throw new ProblemException(
                    Kind.VARIABLE, """
                    The server could not join: `%s` in the Secret `%s` has other route credentials than the servers will \
                    require. Update or remove it.""", outdated.get().variable(), site.layout().variablesSecret());
        }
        Map<String, String> files = site.readSecret(site.layout().filesSecret());
        test(server, server.configuration(objects), variables, files);
        TlsBlock routes = hosts.cluster().tls().forKind("cluster");
        if (routes != null && server.workload().isStandby()) {
            checkCertificate(compiled.model(), routes, release, files);
        }
    }

    /** A failover is not held up by this check. */
    private void checkBootCheck(ServerPod server) throws HostException {
        Release release = Release.findNear(server, hosts);
        if (plan.scenario().lost() == null
                && server.site().bootChecks().isFencingEnabled()
                && release.statefulSet().template().hasBootCheck()
                && !release.shell().hasProgram("nc")) {
            throw new ProblemException(Kind.BOOT_CHECK, """
                    A pod that restarts would not start its server: the boot check needs `nc`. Use an image whose tag ends
                    with `-alpine`, or set `cluster.fencing` to false.""");
        }
    }

    /** Standby servers connect to each other by the names that they advertise. */
    private void checkCertificate(ServerModel standby, TlsBlock tls, Release release, Map<String, String> files)
            throws HostException {
        List<String> paths =
                tls.certFiles().stream().map(standby::expandPlaceholders).toList();
        boolean hasName = false;
        for (String path : paths) {
            hasName |=
                    CertificateNames.of(readCertificate(path, release, files)).matchesHost(standby.host());
        }
        if (standby.advertise() && !hasName) {
            throw new ProblemException(Kind.CERTIFICATE, """
                    Other standby servers could not connect: the certificate `%s` is not valid for `%s`. Add that name.""", paths.get(0), standby.host());
        }
    }

    /** Reads a certificate, which must not have expired. */
    private X509Certificate readCertificate(String path, Release release, Map<String, String> files)
            throws HostException {
        String inSecret = files.get(path.replace(PodLayout.DIRECTORY + "/", ""));
        byte[] pem = (inSecret == null ? release.shell().read(path) : inSecret).getBytes(StandardCharsets.UTF_8);
        X509Certificate certificate;
        try {
            certificate = (X509Certificate)
                    CertificateFactory.getInstance("X.509").generateCertificate(new ByteArrayInputStream(pem));
        } catch (CertificateException e) {
            throw new ProblemException(Kind.CERTIFICATE, "`%s` is not a certificate in PEM format.", path);
        }
        if (certificate.getNotAfter().toInstant().isBefore(hosts.clock().now())) {
            throw new ProblemException(Kind.CERTIFICATE, "The certificate `%s` has expired. Renew it.", path);
        }
        return certificate;
    }
}
