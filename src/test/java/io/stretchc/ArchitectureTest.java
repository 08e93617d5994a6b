package io.stretchc;

import static com.tngtech.archunit.base.DescribedPredicate.describe;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.belongToAnyOf;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.fields;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.InstanceOfAssertFactories.STRING;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.InstanceofCheck;
import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.JavaPackage;
import com.tngtech.archunit.core.domain.ReferencedClassObject;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.language.topology.ServerVersion;
import io.stretchc.platform.hash.Sha256;
import io.stretchc.platform.json.Mappers;
import io.stretchc.platform.system.AtomicFile;
import io.stretchc.platform.system.ShutdownHook;
import io.stretchc.platform.system.Threads;
import io.stretchc.recovery.plan.Planner;
import io.stretchc.recovery.run.ApplyFailure;
import io.stretchc.recovery.run.Clock;
import io.stretchc.recovery.run.Engine;
import io.stretchc.recovery.run.ProgressListener;
import io.stretchc.recovery.run.Recorder;
import io.stretchc.recovery.run.approval.ApprovalCheck;
import io.stretchc.recovery.run.approval.Risks;
import io.stretchc.recovery.steps.Action;
import io.stretchc.recovery.steps.ClusterAction.RemovePeer;
import io.stretchc.recovery.steps.Condition;
import io.stretchc.recovery.steps.MetaCondition;
import io.stretchc.render.HtmlPlan;
import io.stretchc.render.MarkdownPlan;
import io.stretchc.render.ShellPlan;
import io.stretchc.render.TextPlan;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.StringReader;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.lang.invoke.MethodHandle;
import java.net.URLDecoder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Enforces the module layout of {@code architecture.md}, and that the core consists of pure functions. */
class ArchitectureTest {
    private static final String ROOT = "io.stretchc";

    private static final JavaClasses CLASSES = new ClassFileImporter()
            .withImportOption(new ImportOption.DoNotIncludeTests())
            .importPackages(ROOT);

    private static final List<String> CORE = List.of(
            "platform.hash",
            "platform.json",
            "platform.template",
            "platform.text",
            "language.diag",
            "language.topology",
            "language.syntax",
            "language.schema",
            "language.read",
            "language.jetstream",
            "release",
            "compiler.resolve",
            "compiler.check",
            "compiler.compile",
            "compiler.conf",
            "compiler.mirroring",
            "importer",
            "cluster.snapshot",
            "cluster.host",
            "cluster.safety",
            "cluster.served",
            "cluster.status",
            "lab.ledger",
            "backups.manifest",
            "recovery.steps",
            "recovery.manual",
            "recovery.plan",
            "recovery.journal",
            "recovery.repair",
            "recovery.stages",
            "recovery.mirroring",
            "recovery.simulate",
            "change.diff",
            "change.baseline",
            "change.stop",
            "change.survival",
            "drill.random",
            "drill.report",
            "drill.render",
            "lab.render",
            "render");

    private static final DescribedPredicate<JavaClass> IN_CORE =
            resideInAnyPackage(CORE.stream().map(ArchitectureTest::in).toArray(String[]::new));

    /** What the stages use of the executor, on real and on simulated sites. It must be pure too. */
    private static final DescribedPredicate<JavaClass> EXECUTOR_INTERFACES = belongToAnyOf(
            Clock.class,
            ProgressListener.class,
            Recorder.class,
            ApplyFailure.class,
            QueryFault.class,
            ApprovalCheck.class,
            Risks.class);

    /** Templates look the entries of their maps up by name, so the order of these has no effect. */
    private static final String TEMPLATE_VARIABLE_BUILDERS = ".*\\.(AccountsView|Scaffold)";

    private static final DescribedPredicate<JavaAccess<?>> MAP_OF_SEVERAL_ENTRIES = describe(
            "Map.of with more than one entry",
            access -> access.getTarget()
                    .getFullName()
                    .startsWith("java.util.Map.of(java.lang.Object, java.lang.Object, "));
    private static final String ARCHITECTURE_PAGE = readArchitecturePage();

    /** The arrows of the diagram in {@code architecture.md}: the modules that each module uses directly. */
    private static final SortedMap<String, SortedSet<String>> ARROWS = arrows();

    @Test
    void importedClassesAreTheMainClassesOnly() {
        assertThat(CLASSES)
                .hasSizeGreaterThan(100)
                .noneMatch(c -> c.getSimpleName().endsWith("Test"));
    }

    @Test
    void architecturePageListsEveryModuleAndPackage() {
        var packages = new TreeMap<String, SortedSet<String>>();
        CLASSES.forEach(c -> {
            String[] parts = c.getPackageName().substring(ROOT.length() + 1).split("\\.", -1);
            packages.computeIfAbsent(parts[0], k -> new TreeSet<>()).add(parts[parts.length - 1]);
        });

        assertThat(ARROWS.keySet()).isEqualTo(packages.keySet());
        packages.forEach((module, inside) -> assertThat(
                        ARCHITECTURE_PAGE.lines().filter(l -> l.startsWith("| `" + module + "` |")))
                .as("rows about %s", module)
                .singleElement(STRING)
                .satisfies(row -> assertThat(inside).allMatch(p -> row.contains("`" + p + "`"))));
    }

    @Test
    void modulesAreFreeOfCycles() {
        slices().matching(ROOT + ".(*)..").should().beFreeOfCycles().check(CLASSES);
    }

    /**
     * The public API puts {@link Planner} into one package with the plan model, {@link Engine} with the interfaces that
     * it calls, and the renderers of plans with {@code Screen}. The edges from these entry points into the packages below
     * them are exempt.
     */
    @Test
    void packagesAreFreeOfCycles() {
        slices().matching(ROOT + ".(**)")
                .should()
                .beFreeOfCycles()
                .ignoreDependency(belongToAnyOf(Planner.class), resideInAPackage(in("recovery.plan")))
                .ignoreDependency(belongToAnyOf(Engine.class), resideInAPackage(in("recovery.run")))
                .ignoreDependency(
                        belongToAnyOf(TextPlan.class, MarkdownPlan.class, HtmlPlan.class, ShellPlan.class),
                        resideInAPackage(in("render.plan")))
                .check(CLASSES);
    }

    @Test
    void onlyTheCommandLineAndTheirOwnUseCasesDependOnLabAndDrill() {
        noClasses()
                .that()
                .resideOutsideOfPackages(
                        in("cli"), in("lab"), in("drill"), in("application.lab"), in("application.drill"))
                .should()
                .dependOnClassesThat()
                .resideInAnyPackage(in("lab"), in("drill"), in("application.lab"), in("application.drill"))
                .check(CLASSES);
    }

    @Test
    void scenarioPlannersAreReachedOnlyThroughThePlanningPackages() {
        noClasses()
                .that()
                .resideOutsideOfPackages(
                        in("recovery.plan"), in("recovery.repair"), in("recovery.mirroring"), in("change"))
                .should()
                .dependOnClassesThat()
                .resideInAnyPackage(
                        in("recovery.plan.builder"),
                        in("recovery.plan.context"),
                        in("recovery.plan.failover"),
                        in("recovery.plan.failback"),
                        in("recovery.plan.converge"),
                        in("recovery.plan.maintenance"))
                .check(CLASSES);
    }

    @Test
    void mirroredPlannersShareOnlyTheContextWithTheScenarioPlanners() {
        noClasses()
                .that()
                .resideInAPackage(in("recovery.mirroring"))
                .should()
                .dependOnClassesThat()
                .resideInAnyPackage(
                        in("recovery.plan.builder"),
                        in("recovery.plan.failover"),
                        in("recovery.plan.failback"),
                        in("recovery.plan.converge"),
                        in("recovery.plan.maintenance"))
                .check(CLASSES);
    }

    @Test
    void reflectionIsUsedOnlyToMapStoredRecords() {
        noClasses()
                .that()
                .resideOutsideOfPackages(in("codec"), in("platform.json"))
                .should()
                .dependOnClassesThat()
                .resideInAPackage("java.lang.reflect..")
                .check(CLASSES);
        noClasses()
                .should()
                .dependOnClassesThat()
                .belongToAnyOf(MethodHandle.class)
                .check(CLASSES);
    }

    /** Jackson would fall back to the Java name of an enum constant. The mapper itself rejects unnamed components. */
    @Test
    void everyEnumOfASerializedRecordHasWireNames() {
        List<JavaClass> serializedEnums = CLASSES.stream()
                .flatMap(type -> type.getFields().stream())
                .filter(field -> field.isAnnotatedWith(JsonProperty.class))
                .flatMap(field -> field.getAllInvolvedRawTypes().stream())
                .filter(JavaClass::isEnum)
                .distinct()
                .toList();

        assertThat(serializedEnums).isNotEmpty();
        assertThat(serializedEnums.stream()
                        .flatMap(type ->
                                type.getEnumConstants().stream().map(constant -> type.getField(constant.name())))
                        .filter(constant -> !constant.isAnnotatedWith(JsonProperty.class)))
                .isEmpty();
    }

    @ParameterizedTest
    @MethodSource("modules")
    void moduleDependenciesMatchTheDiagram(String module) {
        var used = new TreeSet<String>();
        CLASSES.stream()
                .filter(c -> moduleOf(c.getPackageName()).equals(module))
                .flatMap(c -> c.getDirectDependenciesFromSelf().stream())
                .map(d -> d.getTargetClass().getPackageName())
                .filter(p -> p.startsWith(ROOT + "."))
                .map(ArchitectureTest::moduleOf)
                .filter(r -> !r.equals(module))
                .forEach(used::add);

        assertThat(reachableFrom(module)).containsAll(used);
        assertThat(used).containsAll(ARROWS.get(module));
    }

    /** An import that an inherited name hides, or that only a comment uses, leaves no trace in the class files. */
    @ParameterizedTest
    @MethodSource("modules")
    void importsFollowTheDiagram(String module) throws IOException {
        Pattern importedModule = Pattern.compile("(?m)^import (?:static )?io\\.stretchc\\.(\\w+)");
        try (Stream<Path> files = Files.walk(Path.of("src/main/java/io/stretchc", module))) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                assertThat(importedModule
                                .matcher(Files.readString(file))
                                .results()
                                .map(match -> match.group(1)))
                        .as("%s", file)
                        .allMatch(imported ->
                                imported.equals(module) || reachableFrom(module).contains(imported));
            }
        }
    }

    @ParameterizedTest
    @MethodSource("modules")
    void diagramHasNoRedundantArrow(String module) {
        for (String arrow : ARROWS.get(module)) {
            assertThat(ARROWS.get(module))
                    .as("arrows beside %s --> %s", module, arrow)
                    .noneMatch(other -> reachableFrom(other).contains(arrow));
        }
    }

    @Test
    void coreDependsOnlyOnTheCore() {
        DescribedPredicate<JavaClass> shell = describe(
                "a package of this program outside the core",
                c -> c.getPackageName().startsWith(ROOT + ".") && !IN_CORE.test(c));
        noClasses()
                .that(IN_CORE)
                .and()
                .resideOutsideOfPackages(in("recovery.mirroring"), in("recovery.stages"))
                .should()
                .dependOnClassesThat(shell)
                .check(CLASSES);
        noClasses()
                .that(IN_CORE)
                .should()
                .dependOnClassesThat(shell.and(DescribedPredicate.not(EXECUTOR_INTERFACES)))
                .check(CLASSES);
    }

    @Test
    void coreUsesNoFilesNetworkThreadsOrLogging() {
        DescribedPredicate<JavaClass> impure = describe(
                "files, network, threads, NATS, picocli or a logger",
                c -> List.of(
                                        "java.io",
                                        "java.nio.file",
                                        "java.net",
                                        "java.util.concurrent",
                                        "io.nats",
                                        "picocli",
                                        "org.slf4j")
                                .stream()
                                .anyMatch(p -> (c.getPackageName() + ".").startsWith(p + "."))
                        && !c.isEquivalentTo(StringReader.class)
                        && !c.isEquivalentTo(StringWriter.class)
                        && !c.isEquivalentTo(ByteArrayInputStream.class)
                        && !c.isEquivalentTo(ByteArrayOutputStream.class)
                        // Packaged texts are read from an InputStream, which opens nothing itself.
                        && !c.isEquivalentTo(InputStream.class)
                        // URLDecoder only converts strings.
                        && !c.isEquivalentTo(URLDecoder.class)
                        // Writers of strings declare these exceptions too.
                        && !c.isEquivalentTo(IOException.class)
                        && !c.isEquivalentTo(UncheckedIOException.class));

        noClasses()
                .that(IN_CORE.or(EXECUTOR_INTERFACES))
                .and()
                .doNotBelongToAnyOf(Mappers.class) /* It registers a serializer for Path. */
                .should()
                .dependOnClassesThat(impure)
                .check(CLASSES);
    }

    @ParameterizedTest
    @CsvSource({
        "picocli.., cli",
        "com.hubspot.., platform.template",
        "com.networknt.., language.schema",
        "org.yaml.., language.syntax importer.deployment",
        "com.github.difflib.., render",
        "org.apache.commons.compress.., backups.archive",
        "java.net.http.., binary",
        "io.nats.., nats lab.nats"
    })
    void libraryIsUsedOnlyInItsPackages(String library, String packages) {
        String[] homes = Arrays.stream(packages.split(" "))
                .map(p -> ROOT + "." + p + "..")
                .toArray(String[]::new);

        noClasses()
                .that()
                .resideOutsideOfPackages(homes)
                .should()
                .dependOnClassesThat()
                .resideInAPackage(library)
                .check(CLASSES);
        for (String home : homes) {
            assertThat(CLASSES)
                    .as("%s is used in %s", library, home)
                    .anyMatch(c -> resideInAPackage(home).test(c)
                            && c.getDirectDependenciesFromSelf().stream()
                                    .anyMatch(d -> resideInAPackage(library).test(d.getTargetClass())));
        }
    }

    @ParameterizedTest
    @MethodSource("platformFacilities")
    void platformFacilityIsNotReimplementedElsewhere(Class<?> place, List<String> targets) {
        noClasses()
                .that()
                .doNotBelongToAnyOf(place)
                .should()
                .accessTargetWhere(access("what " + place.getSimpleName() + " is for", targets))
                .check(CLASSES);
        assertThat(CLASSES.get(place).getAccessesFromSelf())
                .as("what %s is for", place.getSimpleName())
                .anyMatch(access("", targets));
    }

    private static Stream<Arguments> platformFacilities() {
        return Stream.of(
                Arguments.of(Sha256.class, List.of("java.security.MessageDigest.getInstance")),
                Arguments.of(AtomicFile.class, List.of("java.nio.file.StandardCopyOption.ATOMIC_MOVE")),
                Arguments.of(ShutdownHook.class, List.of("java.lang.Runtime.addShutdownHook")),
                Arguments.of(
                        Threads.class,
                        List.of(
                                "java.lang.Thread.<init>",
                                "java.util.concurrent.Executors.newFixedThreadPool",
                                "java.util.concurrent.Executors.newSingleThreadExecutor",
                                "java.util.concurrent.Executors.newCachedThreadPool",
                                "java.util.concurrent.Executors.newScheduledThreadPool",
                                "java.util.concurrent.Executors.newSingleThreadScheduledExecutor",
                                "java.util.concurrent.Executors.newWorkStealingPool",
                                "java.util.concurrent.ThreadPoolExecutor.<init>",
                                "java.util.concurrent.ForkJoinPool.<init>")));
    }

    /**
     * Matches a class that tests for one kind of action or condition, by {@code instanceof} or by class. Such a test
     * silently misses a new kind, whereas a visitor or a method of the interface does not compile without it.
     */
    private static final DescribedPredicate<JavaClass> TESTS_FOR_A_KIND = describe(
            "a class that asks for the kind of a step or condition",
            c -> Stream.concat(
                            c.getInstanceofChecks().stream().map(InstanceofCheck::getRawType),
                            c.getReferencedClassObjects().stream().map(ReferencedClassObject::getRawType))
                    .anyMatch(t -> Stream.of(Action.class, Condition.class)
                            .anyMatch(root -> t.isAssignableTo(root) && !t.isEquivalentTo(root))));

    @Test
    void noClassTestsForOneKindOfActionOrCondition() {
        noClasses()
                .that()
                .resideOutsideOfPackage(in("recovery.steps"))
                .should(be(TESTS_FOR_A_KIND))
                .check(CLASSES);
    }

    @ParameterizedTest
    @ValueSource(classes = {AsksByInstanceof.class, AsksByClass.class, AsksForACondition.class})
    void kindRuleDetectsPlantedViolations(Class<?> asks) {
        assertThat(TESTS_FOR_A_KIND.test(new ClassFileImporter().importClass(asks)))
                .isTrue();
    }

    static final class AsksByInstanceof {
        static boolean removes(Action action) {
            return action instanceof RemovePeer;
        }
    }

    static final class AsksByClass {
        static boolean removes(Action action) {
            return RemovePeer.class.isInstance(action);
        }
    }

    static final class AsksForACondition {
        static boolean led(Condition condition) {
            return condition instanceof MetaCondition.MetaLeaderElected;
        }
    }

    @Test
    void onlyTheReleaseModuleComparesVersions() {
        DescribedPredicate<JavaAccess<?>> comparison = describe(
                "a comparison of nats-server versions, or one made from numbers",
                a -> a.getTargetOwner().isEquivalentTo(ServerVersion.class)
                        && List.of("compareTo", "<init>").contains(a.getTarget().getName()));

        noClasses()
                .that()
                .resideOutsideOfPackage(in("release"))
                .and()
                .doNotBelongToAnyOf(ServerVersion.class)
                .should()
                .accessTargetWhere(comparison)
                .check(CLASSES);
        assertThat(CLASSES)
                .as("the rule sees comparisons")
                .anyMatch(c -> resideInAPackage(in("release")).test(c)
                        && c.getAccessesFromSelf().stream().anyMatch(comparison));
    }

    @Test
    void loggingGoesThroughSlf4j() {
        noClasses()
                .should()
                .dependOnClassesThat()
                .resideInAPackage("java.util.logging..")
                .check(CLASSES);
    }

    @Test
    void onlyTheCommandLineUsesConsoleEnvironmentAndExit() {
        noClasses()
                .that()
                .resideOutsideOfPackage(in("cli"))
                .and()
                .doNotBelongToAnyOf(ShutdownHook.class)
                .should()
                .accessTargetWhere(access(
                        "the console, the environment or the end of the process",
                        List.of(
                                "java.lang.System.out",
                                "java.lang.System.err",
                                "java.lang.System.in",
                                "java.lang.System.console",
                                "java.lang.System.exit",
                                "java.lang.System.getenv",
                                "java.lang.Runtime.exit",
                                "java.lang.Runtime.halt")))
                .check(CLASSES);
    }

    /** NATS connections have timeouts of their own, and drills and the process runner measure real processes. */
    @Test
    void onlyCommandLineConnectionsAndDrillsReadTheClock() {
        noClasses()
                .that()
                .resideOutsideOfPackages(
                        in("cli"), in("nats"), in("lab.nats"), in("platform.process"), in("application.drill"))
                .should()
                .accessTargetWhere(access(
                        "a clock",
                        List.of(
                                "java.time.Instant.now",
                                "java.time.InstantSource.system",
                                "java.time.LocalDate.now",
                                "java.time.LocalDateTime.now",
                                "java.time.ZonedDateTime.now",
                                "java.time.OffsetDateTime.now",
                                "java.time.Clock.systemUTC",
                                "java.time.Clock.systemDefaultZone",
                                "java.lang.System.currentTimeMillis",
                                "java.lang.System.nanoTime",
                                "java.lang.Thread.sleep",
                                "java.util.Date.<init>")))
                .check(CLASSES);
    }

    @Test
    void onlyOuterModulesUseRandomnessOrTheDefaultLocale() {
        noClasses()
                .that()
                .resideOutsideOfPackages(in("cli"), in("application"), in("nats"), in("lab.nats"))
                .should()
                .accessTargetWhere(access(
                        "the default locale or a random source",
                        List.of(
                                "java.util.Locale.getDefault",
                                "java.util.Random.<init>",
                                "java.security.SecureRandom.<init>",
                                "java.util.UUID.randomUUID",
                                "java.lang.Math.random")))
                .check(CLASSES);
    }

    @Test
    void compilerAndRenderersUseOnlyOrderedCollections() {
        noClasses()
                .that()
                .resideInAnyPackage(in("compiler.resolve"), in("compiler.compile"), in("render"))
                .and()
                .haveNameNotMatching(TEMPLATE_VARIABLE_BUILDERS)
                .should()
                .dependOnClassesThat()
                .belongToAnyOf(HashMap.class, HashSet.class)
                .orShould()
                .accessTargetWhere(access(
                                "a collection whose order differs from run to run",
                                List.of(
                                        "java.util.Set.of",
                                        "java.util.Set.copyOf",
                                        "java.util.Map.copyOf",
                                        "java.util.Map.ofEntries",
                                        "java.util.stream.Collectors.toSet",
                                        "java.util.stream.Collectors.toUnmodifiableSet",
                                        "java.util.stream.Collectors.toMap",
                                        "java.util.stream.Collectors.toUnmodifiableMap",
                                        "java.util.stream.Collectors.groupingBy(java.util.function.Function)",
                                        "java.util.stream.Collectors.groupingBy(java.util.function.Function,"
                                                + " java.util.stream.Collector)"))
                        .or(MAP_OF_SEVERAL_ENTRIES))
                .check(CLASSES);
    }

    @Test
    void topologyModelConsistsOfValueTypes() {
        List<String> functions = List.of("Tag");
        DescribedPredicate<JavaClass> value = describe(
                "a record, an enum, a sealed interface or one of " + functions,
                c -> c.isRecord()
                        || c.isEnum()
                        || (c.isInterface() && c.reflect().isSealed())
                        || c.getSimpleName().equals("package-info")
                        || (functions.contains(c.getSimpleName())
                                && c.getModifiers().contains(com.tngtech.archunit.core.domain.JavaModifier.FINAL)));

        classes()
                .that()
                .resideInAPackage(in("language.topology"))
                .should(be(value))
                .check(CLASSES);
    }

    @Test
    void everyStaticFieldIsFinal() {
        fields().that().areStatic().should().beFinal().check(CLASSES);
    }

    @Test
    void everyPackageIsNullMarked() {
        var packages = new TreeMap<String, JavaPackage>();
        CLASSES.forEach(c -> packages.put(c.getPackageName(), c.getPackage()));

        assertThat(packages.values()).allMatch(p -> p.isAnnotatedWith(NullMarked.class));
    }

    @Test
    void topLevelClassNamesAreUnique() {
        var homes = new TreeMap<String, SortedSet<String>>();
        CLASSES.stream()
                .filter(c -> c.isTopLevelClass() && !c.getSimpleName().equals("package-info"))
                .forEach(c -> homes.computeIfAbsent(c.getSimpleName(), k -> new TreeSet<>())
                        .add(c.getPackageName()));

        homes.values().removeIf(packages -> packages.size() == 1);
        assertThat(homes).isEmpty();
    }

    @Test
    void classNamesHaveNoVagueSuffix() {
        noClasses()
                .should()
                .haveSimpleNameEndingWith("Util")
                .orShould()
                .haveSimpleNameEndingWith("Utils")
                .orShould()
                .haveSimpleNameEndingWith("Helper")
                .orShould()
                .haveSimpleNameEndingWith("Manager")
                .orShould()
                .haveSimpleNameEndingWith("Impl")
                .check(CLASSES);
    }

    private static List<String> modules() {
        return List.copyOf(ARROWS.keySet());
    }

    private static String moduleOf(String javaPackage) {
        return javaPackage.substring(ROOT.length() + 1).split("\\.", -1)[0];
    }

    private static String in(String part) {
        return ROOT + "." + part + "..";
    }

    private static SortedSet<String> reachableFrom(String module) {
        var reached = new TreeSet<String>();
        for (String arrow : ARROWS.get(module)) {
            reached.add(arrow);
            reached.addAll(reachableFrom(arrow));
        }
        return reached;
    }

    private static String readArchitecturePage() {
        try {
            return Files.readString(Path.of("src/docs/contributing/architecture.md"));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static SortedMap<String, SortedSet<String>> arrows() {
        var arrows = new TreeMap<String, SortedSet<String>>();
        Matcher arrow = Pattern.compile("(?m)^ {4}([a-z]+) --> ([a-z]+)$").matcher(ARCHITECTURE_PAGE);
        while (arrow.find()) {
            arrows.computeIfAbsent(arrow.group(1), k -> new TreeSet<>()).add(arrow.group(2));
            arrows.computeIfAbsent(arrow.group(2), k -> new TreeSet<>());
        }
        return arrows;
    }

    /** Matches a call or field access by its full name, with or without its parameters. */
    private static DescribedPredicate<JavaAccess<?>> access(String what, List<String> targets) {
        return describe(
                what,
                a -> targets.contains(a.getTarget().getFullName())
                        || targets.contains(a.getTargetOwner().getFullName() + "."
                                + a.getTarget().getName()));
    }

    private static com.tngtech.archunit.lang.ArchCondition<JavaClass> be(DescribedPredicate<JavaClass> predicate) {
        return com.tngtech.archunit.lang.conditions.ArchConditions.be(predicate);
    }
}
