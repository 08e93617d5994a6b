package io.stretchc.compiler.check;

import io.stretchc.compiler.check.ImportGraph.Address;
import io.stretchc.compiler.check.SharedSubjects.Kind;
import io.stretchc.compiler.resolve.ClusterModel;
import io.stretchc.compiler.resolve.ResolvedTopology;
import io.stretchc.language.diag.Code;
import io.stretchc.language.diag.Path;
import io.stretchc.language.jetstream.DeclaredSettings;
import io.stretchc.language.jetstream.JetStreamDomain;
import io.stretchc.language.jetstream.Subjects;
import io.stretchc.language.syntax.Diagnostics;
import io.stretchc.language.topology.Setting;
import io.stretchc.language.topology.StreamSpec;
import io.stretchc.platform.text.Messages;
import io.stretchc.platform.text.StreamPath;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Checks the three imports that a mirror or source needs from the account of its origin: the consumer API, the delivery
 * subjects, and flow control (2.10.27, 2.12.15, 2.15.4). {@link ImportRules} checks that each import has its export.
 */
final class CrossAccountRules {
    private static final String LOCAL_API = "$JS.API";

    private final ClusterModel cluster;
    private final ImportGraph imports;
    private final Map<String, List<StreamSpec>> streamsByName;
    private final boolean hasLeafConnections;
    private final boolean mayUseLongFlowControlSubjects;
    private final Diagnostics diagnostics;

    /**
     * The JetStream API that the requests of a mirror or source reach.
     *
     * @param prefix the start of its subjects in that account
     */
    private record Api(String account, String prefix) {}

    CrossAccountRules(ResolvedTopology topology, Diagnostics diagnostics) {
        cluster = topology.backbone();
        boolean knowsImports =
                cluster.access().operator() == null && !topology.doubts().hasErrorWithin(Path.ROOT.child("accounts"));
        imports = new ImportGraph(knowsImports ? cluster.access().accounts() : List.of());
        streamsByName = topology.source().streams().stream()
                .collect(Collectors.groupingBy(stream -> stream.name().text()));
        hasLeafConnections = !cluster.access().hubs().isEmpty()
                || cluster.servers().stream()
                        .anyMatch(server ->
                                server.ports().leaf() != null || server.extra().get("leafnodes") != null);
        mayUseLongFlowControlSubjects = cluster.servers().stream()
                .flatMap(server -> server.extra().block("feature_flags").list("js_ack_fc_v2").stream())
                .anyMatch(flag -> !flag.equals(new Setting.Literal("false")));
        this.diagnostics = diagnostics;
    }

    /** Returns the account of an origin; empty if it is unknown, or in another JetStream domain. */
    Optional<String> findAccount(StreamSpec stream, StreamSpec.Origin origin) {
        if (origin.isLocal()) {
            return Optional.of(stream.account().text());
        }
        return findApi(stream, origin)
                .filter(api -> isOfThisCluster(api.prefix()))
                .map(Api::account);
    }

    void check(StreamSpec stream, StreamSpec.Origin origin, Path path) {
        if (origin.isLocal()) {
            checkLocalOrigin(stream, origin, path);
            return;
        }
        if (!Subjects.isValid(apiPrefixOf(origin)) || Subjects.hasWildcard(apiPrefixOf(origin))) {
            return;
        }
        Optional<Api> api = findApi(stream, origin);
        if (api.isPresent()) {
            checkDelivery(stream, origin, api.get().account(), path);
            checkFlowControl(stream, origin, api.get().account(), path);
        } else if (operationsOf(origin).stream()
                .flatMap(operation -> followRequest(stream, origin, operation).stream())
                .noneMatch(imports::isUncertain)) {
            checkUnservedPrefix(stream, origin, path);
        }
    }

    /** An origin that no account declares is left alone: an application probably creates it. */
    private void checkLocalOrigin(StreamSpec stream, StreamSpec.Origin origin, Path path) {
        List<StreamSpec> namesakes = streamsByName.getOrDefault(origin.name(), List.of());
        if (namesakes.isEmpty()
                || namesakes.stream().anyMatch(other -> other.account().equals(stream.account()))) {
            return;
        }
        diagnostics.add(
                Code.ST114, path, """
                Stream `%s` will copy nothing from `%s`: without `external`, it looks for its origin in its own account.

                Set `external`, and add the imports that `stretchc explain ST114` shows. Or declare the origin in account `%s`.""", stream.qualifiedName(), namesakes.get(0).qualifiedName(), stream.account());
    }

    private void checkUnservedPrefix(StreamSpec stream, StreamSpec.Origin origin, Path path) {
        String prefix = apiPrefixOf(origin);
        List<String> owners = streamsByName.getOrDefault(origin.name(), List.of()).stream()
                .filter(other -> !other.account().equals(stream.account()))
                .map(other -> other.account().text())
                .toList();
        if (hasLeafConnections && owners.isEmpty()) {
            return; // The other end of a leaf connection may import the API.
        }
        String owner = owners.size() == 1 ? owners.get(0) : "ACCOUNT";
        diagnostics.add(
                Code.ST114,
                path,
                """
                Stream `%s` will copy nothing from `%s`: no import leads its requests to `%s` to the JetStream API of another account.

                Export the service `$JS.API.CONSUMER.>` from the account of the origin, and add `{ service: "$JS.API.CONSUMER.>", account: %s, to: "%s.CONSUMER.>" }` to the `imports` of `%s`. It also needs the stream `%s` and the service `$JS.FC.>`.""",
                stream.qualifiedName(),
                origin.name(),
                prefix + operationsOf(origin).get(0),
                Messages.sanitize(owner),
                Messages.sanitize(prefix),
                stream.account(),
                deliverySubjectOf(stream, origin));
    }

    private void checkDelivery(StreamSpec stream, StreamSpec.Origin origin, String owner, Path path) {
        String subject = deliverySubjectOf(stream, origin);
        if (!imports.mayImport(Kind.STREAM, stream.account().text(), new Address(owner, subject))) {
            diagnostics.add(
                    Code.ST114,
                    path,
                    """
                    Stream `%s` will copy nothing from `%s`: its account does not import the delivery subjects `%s`.

                    %s""",
                    stream.qualifiedName(),
                    StreamPath.of(owner, origin.name()),
                    subject,
                    describeImport(Kind.STREAM, subject, owner, stream));
        }
    }

    /** The replies need no answer, so they may also reach the origin as a stream that its account imports. */
    private void checkFlowControl(StreamSpec stream, StreamSpec.Origin origin, String owner, Path path) {
        String account = stream.account().text();
        String ofOrigin = (mayUseLongFlowControlSubjects ? "$JS.FC.*.*." : "$JS.FC.") + origin.name();
        String subject = ofOrigin + ".*.*";
        if (imports.mayImport(Kind.SERVICE, account, new Address(owner, subject))
                || imports.mayImport(Kind.STREAM, owner, new Address(account, subject))) {
            return;
        }
        // An import of all flow control subjects could repeat one from another account, or close a cycle.
        String suggested = ofOrigin + ".>";
        diagnostics.add(
                Code.ST114,
                path,
                """
                Stream `%s` will stop copying from `%s` after about 2 MB: its account does not import the flow control subjects of the origin, below `$JS.FC.>`.

                %s""",
                stream.qualifiedName(),
                StreamPath.of(owner, origin.name()),
                describeImport(Kind.SERVICE, suggested, owner, stream));
    }

    private static String describeImport(Kind kind, String subject, String owner, StreamSpec stream) {
        return Messages.format(
                """
                Export the %s `%s` from `%s`, and add `{ %s: "%s", account: %s }` to the `imports` of `%s`.""",
                kind.key(),
                subject,
                owner,
                kind.key(),
                Messages.sanitize(subject),
                Messages.sanitize(owner),
                stream.account());
    }

    /** The prefix of another domain may be imported further, whereas this cluster serves its own at once. */
    private Optional<Api> findApi(StreamSpec stream, StreamSpec.Origin origin) {
        var apis = new ArrayList<Api>();
        for (String operation : operationsOf(origin)) {
            for (Address address : followRequest(stream, origin, operation)) {
                int end = address.subject().indexOf(".CONSUMER.");
                String prefix = address.subject().substring(0, Math.max(0, end));
                boolean isApi = prefix.equals(LOCAL_API)
                        || JetStreamDomain.ofApiPrefix(prefix).isPresent();
                if (isApi && Subjects.overlap(prefix + operation, address.subject())) {
                    apis.add(new Api(address.account(), prefix));
                }
            }
        }
        return apis.stream().reduce((earlier, later) -> isOfThisCluster(earlier.prefix()) ? earlier : later);
    }

    private boolean isOfThisCluster(String prefix) {
        return prefix.equals(LOCAL_API)
                || (cluster.domain() != null && prefix.equals(JetStreamDomain.apiPrefix(cluster.domain())));
    }

    private List<Address> followRequest(StreamSpec stream, StreamSpec.Origin origin, String operation) {
        return imports.follow(Kind.SERVICE, new Address(stream.account().text(), apiPrefixOf(origin) + operation));
    }

    /** Returns the possible ends of the request's subject. Only some versions append the filter of a single transform. */
    private static List<String> operationsOf(StreamSpec.Origin origin) {
        DeclaredSettings settings = origin.settings();
        if (settings.isSet("consumer")) {
            return List.of(".CONSUMER.RESET." + origin.name() + "."
                    + settings.get("consumer").path("name").asText());
        }
        String create = ".CONSUMER.CREATE." + origin.name();
        if (settings.isSet("filter_subject")) {
            return List.of(withFilter(create, settings.text("filter_subject")));
        }
        List<String> filters = settings.get("subject_transforms").findValuesAsText("src");
        return filters.size() == 1 ? List.of(withFilter(create, filters.get(0)), create) : List.of(create);
    }

    /** The name of the consumer precedes the filter, in which a final wildcard is one token. */
    private static String withFilter(String create, String filter) {
        return create + ".*." + filter.replaceFirst(">$", "*");
    }

    private static String deliverySubjectOf(StreamSpec stream, StreamSpec.Origin origin) {
        if (origin.settings().isSet("consumer")) {
            return origin.settings().get("consumer").path("deliver_subject").asText();
        }
        String prefix = externalPrefix(origin, "deliver");
        return (prefix.isEmpty() ? "$JS" : prefix) + (stream.config().mirror() == null ? ".S.*" : ".M.*");
    }

    private static String apiPrefixOf(StreamSpec.Origin origin) {
        return origin.settings().isSet("domain")
                ? JetStreamDomain.apiPrefix(origin.settings().text("domain"))
                : externalPrefix(origin, "api");
    }

    private static String externalPrefix(StreamSpec.Origin origin, String field) {
        return origin.settings().get("external").path(field).asText().replaceFirst("\\.$", "");
    }
}
