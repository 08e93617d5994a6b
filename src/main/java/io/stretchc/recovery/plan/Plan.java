package io.stretchc.recovery.plan;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.stretchc.compiler.resolve.IntermediateConfiguration;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.ServerVersion;
import io.stretchc.language.topology.SiteName;
import io.stretchc.platform.json.Stored;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.steps.Action;
import io.stretchc.recovery.steps.Risk;
import io.stretchc.recovery.steps.Step;
import io.stretchc.recovery.steps.StepId;
import io.stretchc.recovery.steps.StreamId;
import io.stretchc.recovery.steps.Trait;
import io.stretchc.release.KnownVersions;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The ordered steps that achieve a scenario, with the data that they put at risk. It is the content of a plan file.
 *
 * @param cluster the name of the cluster as its servers report it
 * @param version the oldest running version, for which the plan was created
 * @param topology the topology that it was created from
 * @param snapshot the fingerprint of the snapshot that it was created from, which covers only stable state
 * @param losses the loss report for streams, the largest loss first; earlier versions ordered it by name
 * @param consumers the loss report for consumers, ordered by account and stream
 * @param messageEffects the stored messages that its steps skip, strand or deliver again, in the order of the steps
 * @param pointOfNoReturn the first irreversible step; null if there is none
 * @param warnings what the operator must know before approving the plan
 * @param accounts the accounts that have a name, lack credentials or have tasks for their owners, ordered by id
 * @param limits what the approval covers besides the steps; null in formats 1 and 2, which can only be shown
 * @param leftOut the changes of the topology that it does not make; null if none are known
 */
public record Plan(
        @JsonProperty("scenario") Scenario scenario,
        @JsonProperty("cluster") String cluster,
        @JsonProperty("version") ServerVersion version,
        @JsonProperty("topology") Source topology,
        @JsonProperty("snapshot") @Stored(mayBeEmpty = true) String snapshot,
        @JsonProperty("strategy") Strategy strategy,
        @JsonProperty("losses") @Stored(mayBeEmpty = true) List<LossEntry> losses,
        @JsonProperty("consumers") @Stored(optional = true) List<ConsumerLoss> consumers,

        @JsonProperty("message_effects") @Stored(optional = true)
        List<MessageEffect> messageEffects,

        @JsonProperty("point_of_no_return") @Nullable StepId pointOfNoReturn,
        @JsonProperty("warnings") @Stored(mayBeEmpty = true) List<String> warnings,
        @JsonProperty("steps") @Stored(mayBeEmpty = true) List<Step> steps,
        @JsonProperty("accounts") @Stored(optional = true) List<PlanAccount> accounts,

        @JsonProperty("limits") @Stored(optional = true) @Nullable
        ApprovalLimits limits,

        @JsonProperty("left_out") @Stored(optional = true) @Nullable
        LeftOut leftOut) {

    private static final int SHORT_ID_LENGTH = 12;

    /** The public key in {@code ACCOUNT/STREAM}. */
    private static final Pattern ACCOUNT_KEY_OF_STREAM = Pattern.compile("(?<![\\w/.-])A[A-Z2-7]{55}(?=/)");

    /** Creates a plan that is not known to leave anything out. */
    public Plan(
            Scenario scenario,
            String cluster,
            ServerVersion version,
            Source topology,
            String snapshot,
            Strategy strategy,
            List<LossEntry> losses,
            List<ConsumerLoss> consumers,
            List<MessageEffect> messageEffects,
            @Nullable StepId pointOfNoReturn,
            List<String> warnings,
            List<Step> steps,
            List<PlanAccount> accounts,
            @Nullable ApprovalLimits limits) {
        this(
                scenario,
                cluster,
                version,
                topology,
                snapshot,
                strategy,
                losses,
                consumers,
                messageEffects,
                pointOfNoReturn,
                warnings,
                steps,
                accounts,
                limits,
                /* leftOut= */ null);
    }

    /** Creates a plan with the limits that follow from its scenario and steps. */
    public Plan(
            Scenario scenario,
            String cluster,
            ServerVersion version,
            Source topology,
            String snapshot,
            Strategy strategy,
            List<LossEntry> losses,
            List<ConsumerLoss> consumers,
            @Nullable StepId pointOfNoReturn,
            List<String> warnings,
            List<Step> steps,
            List<PlanAccount> accounts) {
        this(
                scenario,
                cluster,
                version,
                topology,
                snapshot,
                strategy,
                losses,
                consumers,
                List.of(),
                pointOfNoReturn,
                warnings,
                steps,
                accounts,
                ApprovalLimits.of(scenario, version, steps));
    }

    /** Creates a plan that has the credentials of all accounts. */
    public Plan(
            Scenario scenario,
            String cluster,
            ServerVersion version,
            Source topology,
            String snapshot,
            Strategy strategy,
            List<LossEntry> losses,
            List<ConsumerLoss> consumers,
            @Nullable StepId pointOfNoReturn,
            List<String> warnings,
            List<Step> steps) {
        this(
                scenario,
                cluster,
                version,
                topology,
                snapshot,
                strategy,
                losses,
                consumers,
                pointOfNoReturn,
                warnings,
                steps,
                List.of());
    }

    /**
     * The plan for a cluster that needs no change. Pipelines handle it like any other plan.
     *
     * @param reason what was checked, in sentences
     */
    public static Plan empty(PlanInput input, String reason) {
        return new Plan(
                new Scenario.Converge(List.of(), List.of(), List.of(), List.of(), List.of(), List.of(), List.of()),
                input.topology().backbone().name(),
                input.snapshot()
                        .oldestVersion()
                        .or(() ->
                                Optional.ofNullable(input.topology().backbone().version()))
                        .orElseGet(KnownVersions::newest),
                input.source(),
                input.fingerprint(),
                new Strategy(null, reason),
                List.of(),
                List.of(),
                null,
                List.of(),
                List.of());
    }

    /** Returns the limits of a plan that can be applied. */
    public ApprovalLimits requireLimits() {
        if (limits == null) {
            throw new IllegalStateException("A plan of format 1 or 2 cannot be applied. Create a new one.");
        }
        return limits;
    }

    public Plan withLimits(@Nullable ApprovalLimits other) {
        return new Plan(
                scenario,
                cluster,
                version,
                topology,
                snapshot,
                strategy,
                losses,
                consumers,
                messageEffects,
                pointOfNoReturn,
                warnings,
                steps,
                accounts,
                other,
                leftOut);
    }

    public Plan withLosses(List<LossEntry> others) {
        return new Plan(
                scenario,
                cluster,
                version,
                topology,
                snapshot,
                strategy,
                others,
                consumers,
                messageEffects,
                pointOfNoReturn,
                warnings,
                steps,
                accounts,
                limits,
                leftOut);
    }

    public Plan withMessageEffects(List<MessageEffect> effects) {
        return new Plan(
                scenario,
                cluster,
                version,
                topology,
                snapshot,
                strategy,
                losses,
                consumers,
                effects,
                pointOfNoReturn,
                warnings,
                steps,
                accounts,
                limits,
                leftOut);
    }

    /** Returns the plan with some of its steps, none of which may be its point of no return. */
    public Plan withSteps(List<Step> some) {
        return new Plan(
                scenario,
                cluster,
                version,
                topology,
                snapshot,
                strategy,
                losses,
                consumers,
                messageEffects,
                /* pointOfNoReturn= */ null,
                warnings,
                some,
                accounts,
                limits,
                leftOut);
    }

    Plan withWarnings(List<String> others) {
        return new Plan(
                scenario,
                cluster,
                version,
                topology,
                snapshot,
                strategy,
                losses,
                consumers,
                messageEffects,
                pointOfNoReturn,
                others,
                steps,
                accounts,
                limits,
                leftOut);
    }

    public Plan withLeftOut(@Nullable LeftOut rest) {
        return new Plan(
                scenario,
                cluster,
                version,
                topology,
                snapshot,
                strategy,
                losses,
                consumers,
                messageEffects,
                pointOfNoReturn,
                warnings,
                steps,
                accounts,
                limits,
                rest);
    }

    /** Returns what the topology may still need afterwards. */
    public Optional<LeftOut> findLeftOut() {
        return leftOut == null && ignoresEdits() ? Optional.of(LeftOut.ANY_EDITS) : Optional.ofNullable(leftOut);
    }

    /** Returns whether the plan only fails over, or starts, fences or prunes servers. No stage follows such a plan. */
    public boolean ignoresEdits() {
        if (scenario.isPlannedFromHosts()) {
            return !scenario.isFirstDeployment()
                    && actions().anyMatch(action -> action.preparedServers().isEmpty());
        }
        return scenario.lost() != null || scenario instanceof Scenario.Replace;
    }

    /** Returns this plan with a further allowance. A plan without limits stays as it is. */
    public Plan withAllowance(ApprovalLimits.Allowance allowance) {
        return limits == null ? this : withLimits(limits.with(allowance));
    }

    /** Returns whether the approval of the plan includes an allowance. */
    public boolean allows(ApprovalLimits.Allowance allowance) {
        return limits != null && limits.allowances().contains(allowance);
    }

    /** Returns the abbreviation of a plan id that operators see and type. */
    public static String shortId(String id) {
        String digits = id.substring(id.indexOf(':') + 1);
        return digits.substring(0, Math.min(SHORT_ID_LENGTH, digits.length()));
    }

    /** Returns the headline. For a change of the topology, it says what changes. Names are not escaped. */
    public String title() {
        return PlanTitle.of(this);
    }

    /** Returns whether this step is the point of no return. */
    public boolean isPointOfNoReturn(Step step) {
        return pointOfNoReturn != null && step.id().text().equals(pointOfNoReturn.text());
    }

    /** Returns whether servers get other configurations than the declared ones, so that another stage must follow. */
    public boolean hasIntermediateConfiguration() {
        return topology.intermediate() != null;
    }

    /** Returns whether the plan has no steps. */
    public boolean isEmpty() {
        return steps.isEmpty();
    }

    /** Returns whether the plan fails over, temporarily or permanently: it verifies the cluster without a site. */
    public boolean isFailover() {
        return actions()
                .anyMatch(action ->
                        action.completionEvidence() == Action.CompletionEvidence.INVARIANTS && action.site() != null);
    }

    /**
     * Returns whether some servers must run before the first step. A plan that starts the cluster has no preflight
     * check, or only one that a site is down.
     */
    public boolean needsRunningCluster() {
        return isFailover()
                || actions()
                        .anyMatch(action -> action.is(Trait.CHECKS_REACHABILITY)
                                && action.lostSites().isEmpty());
    }

    /** Returns whether no step sends a request to the cluster or observes it. */
    public boolean changesOnlyHosts() {
        return actions().allMatch(Action::changesOnlyHosts);
    }

    private Stream<Action> actions() {
        return steps.stream().map(Step::action);
    }

    /** Returns the ids of the accounts in which the plan uses only the system account. */
    public SortedSet<String> accountsWithoutCredentials() {
        return accounts.stream()
                .filter(PlanAccount::lacksCredentials)
                .map(PlanAccount::id)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /** Returns whether steps and repairs may use the credentials of a stream's account. */
    public boolean hasCredentialsFor(StreamId stream) {
        return findAccount(stream.account())
                .filter(PlanAccount::lacksCredentials)
                .isEmpty();
    }

    /** Returns the streams that the plan leaves to the owners of their accounts, with the worst state of each. */
    public SortedMap<StreamId, OwnerTask.State> streamsLeftToOwners() {
        var states = new TreeMap<StreamId, OwnerTask.State>();
        for (PlanAccount account : accounts) {
            account.tasks()
                    .forEach(task -> states.putIfAbsent(new StreamId(account.id(), task.stream()), task.state()));
        }
        return states;
    }

    /** Returns the directories, within the store of a server, of the streams whose messages are at risk. */
    public List<String> streamDirectoriesAtRisk(ServerName server) {
        return losses.stream()
                .filter(loss ->
                        !loss.impact().keepsAllMessages() && loss.survivors().contains(server))
                .map(loss -> "jetstream/" + loss.account() + "/streams/" + loss.stream())
                .toList();
    }

    /** Returns the interest streams that get new replicas, which can discard unconsumed messages. */
    public List<StreamId> streamsWithUnconsumedMessagesAtRisk() {
        return consumers.stream()
                .filter(loss -> loss.outcome() == ConsumerLoss.Outcome.MAY_SKIP)
                .map(loss -> new StreamId(loss.account(), loss.stream()))
                .toList();
    }

    /**
     * Shows the streams in a text for the operator as {@link #displayName} does. Subjects, step ids and directories keep
     * the ids of their accounts.
     */
    public String withAccountNames(String text) {
        return ACCOUNT_KEY_OF_STREAM
                .matcher(text)
                .replaceAll(key -> Matcher.quoteReplacement(Messages.sanitize(accountName(key.group()))));
    }

    /** Returns {@code ACCOUNT/STREAM} with the name of the account in place of its id. It is not escaped. */
    public String displayName(StreamId stream) {
        return new StreamId(accountName(stream.account()), stream.name()).path();
    }

    /** Returns the name of an account, or its id if it has no other. It is not escaped. */
    public String accountName(String id) {
        return findAccount(id).map(PlanAccount::displayName).orElse(id);
    }

    private Optional<PlanAccount> findAccount(String id) {
        var wanted = new PlanAccount(id, "", /* lacksCredentials= */ false, List.of());
        int index = Collections.binarySearch(accounts, wanted, Comparator.comparing(PlanAccount::id));
        return index < 0 ? Optional.empty() : Optional.of(accounts.get(index));
    }

    /** Returns the steps that cannot be undone. */
    public List<Step> irreversible() {
        return steps.stream().filter(s -> s.risk() == Risk.IRREVERSIBLE).toList();
    }

    /** Returns whether an approval must name the plan's id, so that {@code --yes} is not enough. */
    public boolean needsApprovalById() {
        return !irreversible().isEmpty()
                || messageEffects.stream().anyMatch(MessageEffect::needsApproval)
                || !findStreamsWithDataAtRisk().isEmpty();
    }

    /** Returns the streams whose messages or consumer positions may be lost, even if every unreachable server rejoins. */
    public List<StreamId> findStreamsWithDataAtRisk() {
        Stream<StreamId> messages = losses.stream()
                .filter(loss -> loss.deleted() != null
                        || loss.impact() == LossEntry.Impact.REPLICA_DISCARDED
                        || loss.impact() == LossEntry.Impact.SINGLE_UNSAVED
                        || (!expectsSiteToRejoin() && !loss.impact().keepsAllMessages()))
                .map(LossEntry::id);
        Stream<StreamId> positions = consumers.stream()
                .filter(loss -> !loss.outcome().keepsPosition())
                .map(ConsumerLoss::streamId);
        return Stream.concat(messages, positions).distinct().toList();
    }

    private boolean expectsSiteToRejoin() {
        return scenario instanceof Scenario.Bridge || scenario instanceof Scenario.Return;
    }

    /** Returns the sites whose loss the operator must confirm. */
    public List<SiteName> sitesToAttest() {
        return steps.stream()
                .filter(s -> s.action().completionEvidence() == Action.CompletionEvidence.OPERATOR_CONFIRMATION)
                .flatMap(s -> Stream.ofNullable(s.action().site()))
                .distinct()
                .toList();
    }

    /**
     * The topology that a plan was made from.
     *
     * @param file the file name without directories; {@code -} for standard input
     * @param hash the hash of its content, without comments and layout
     * @param laterNames the servers that were at a later generation than the file declares; the plan reads the file
     *     as if it declared those
     * @param intermediate how the configurations of this stage differ from the file; null if they do not
     * @param endsIntermediates whether earlier stages have given the servers such configurations, and this one the declared ones
     */
    public record Source(
            @JsonProperty("file") String file,
            @JsonProperty("hash") @Stored(mayBeEmpty = true) String hash,

            @JsonProperty("later_names") @Stored(optional = true)
            List<ServerName> laterNames,

            @JsonProperty("intermediate") @Stored(optional = true) @Nullable
            IntermediateConfiguration intermediate,

            @JsonProperty("ends_intermediates") @Stored(optional = true)
            boolean endsIntermediates) {
        /** A file whose configurations the servers get. */
        public Source(String file, String hash, List<ServerName> laterNames) {
            this(file, hash, laterNames, null, /* endsIntermediates= */ false);
        }

        /** A file whose generations are those of the cluster. */
        public Source(String file, String hash) {
            this(file, hash, List.of());
        }

        /** Returns whether the plan is a stage that takes servers to an intermediate configuration, or on to the declared one. */
        public boolean isAmongIntermediates() {
            return intermediate != null || endsIntermediates;
        }

        /** Returns a phrase for the intermediate configuration; null if there is none. */
        public @Nullable String describeIntermediate() {
            return intermediate == null ? null : intermediate.describe();
        }
    }
}
