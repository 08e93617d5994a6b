package io.stretchc.recovery.mirroring.stages;

import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.language.topology.AccountName;
import io.stretchc.language.topology.StreamSpec;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.mirroring.RoleChanges;
import io.stretchc.recovery.mirroring.SettingOverrides;
import io.stretchc.recovery.mirroring.Sites;
import io.stretchc.recovery.mirroring.StageContext;
import io.stretchc.recovery.mirroring.StreamChanges;
import io.stretchc.recovery.mirroring.state.Fork;
import io.stretchc.recovery.mirroring.state.Promotion;
import io.stretchc.recovery.mirroring.state.SiteStream;
import io.stretchc.recovery.run.ApplyFailure;
import io.stretchc.recovery.run.Recorder.RecorderFault;
import io.stretchc.recovery.steps.AssetIdentity;
import io.stretchc.recovery.steps.StreamId;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Does the work of one stage that promotes or opens streams. They get their saved {@link SettingOverrides}, and their
 * {@link Promotion}s are recorded before they open. Writes come first: if either keeps failing, the stage goes on without
 * it, and warns.
 */
final class Takeover {
    /** Together with the timeout of a request, this outlasts an election in a control bucket. */
    private static final int MAX_BUCKET_FAILURES = 3;

    private final Sites sites;
    private final StageRun run;
    private final Consumer<String> warnings;

    /** The streams whose overrides the site has rejected. */
    private final Set<StreamId> asDeclared = new HashSet<>();

    private boolean hasChangeFailed;
    private int bucketFailures;

    /** Finds the changes of some streams. */
    private interface Finder {
        StreamChanges find(StageContext context, Map<StreamId, SettingOverrides> overrides);
    }

    Takeover(Sites sites, StageRun run, Consumer<String> warnings) {
        this.sites = sites;
        this.run = run;
        this.warnings = warnings;
    }

    void promote() throws ApplyFailure, RecorderFault {
        run.repeat(context -> {
            Map<StreamId, SettingOverrides> overrides = readOverrides(context, SiteStream::isMirror);
            overrides.replaceAll((id, all) -> all.forPromotion());
            overrides.values().removeIf(SettingOverrides::isEmpty);
            return apply(context, overrides, (streams, kept) -> new RoleChanges(streams).promote(kept));
        });
    }

    void open() throws ApplyFailure, RecorderFault {
        run.repeat(context -> {
            Map<StreamId, Fork> unsaved = savePromotions(context);
            Map<StreamId, SettingOverrides> overrides = readOverrides(context, SiteStream::isParked);
            removeGuards(context);
            return apply(context, overrides, (streams, kept) -> new RoleChanges(streams).open(kept, unsaved));
        });
    }

    /** Reads nothing unless a stream is missing, or is still to be changed. */
    private Map<StreamId, SettingOverrides> readOverrides(StageContext context, Predicate<SiteStream> isToBeChanged)
            throws QueryFault {
        StageContext pending = context.narrowedTo(declared ->
                context.here(declared).filter(isToBeChanged.negate()).isEmpty()
                        && !asDeclared.contains(StreamId.of(declared)));
        var overrides = new HashMap<StreamId, SettingOverrides>();
        try {
            if (!pending.declaredStreams().isEmpty()) {
                overrides.putAll(new SavedSettings(sites, pending).read());
            }
        } catch (QueryFault e) {
            retryOrWarn(e, "Streams may lack settings that the topology does not declare");
        }
        return overrides;
    }

    /** Makes the stage repeat its round, unless it has done so often enough. */
    private void retryOrWarn(QueryFault fault, String impact) throws QueryFault {
        if (++bucketFailures < MAX_BUCKET_FAILURES) {
            throw fault;
        }
        warnings.accept(impact + ": " + Messages.toOneLine(fault.getMessage()) + ".");
    }

    /** Returns the forks that could not be saved. Their streams keep them in their metadata. */
    private Map<StreamId, Fork> savePromotions(StageContext context) throws QueryFault {
        // The end of a stream that an application has opened says nothing about its fork.
        List<SiteStream> streams = context.streamsHere()
                .filter(stream -> stream.hasLeader()
                        && stream.wasPromotedIn(context.roles().epoch())
                        && (stream.isParked()
                                || Fork.fromMetadata(stream.metadata()).isPresent()))
                .toList();
        List<Unsaved> unsaved = sites.history().queryEach(streams, stream -> trySave(context, stream)).stream()
                .flatMap(Optional::stream)
                .toList();
        if (!unsaved.isEmpty()) {
            retryOrWarn(unsaved.get(0).fault(), Messages.joinLines("""
                    Until you run `plan` and `apply` again, streams have records of stretchc in their metadata, and \
                    requests to create them fail"""));
        }
        return unsaved.stream().collect(Collectors.toMap(Unsaved::stream, Unsaved::fork));
    }

    private record Unsaved(StreamId stream, Fork fork, QueryFault fault) {}

    private Optional<Unsaved> trySave(StageContext context, SiteStream stream) throws QueryFault {
        Optional<Fork> inMetadata = Fork.fromMetadata(stream.metadata());
        Fork fork = inMetadata.isPresent() ? inMetadata.get() : Fork.find(context.site(), stream, sites.history());
        try {
            save(context, stream.id(), fork);
            return Optional.empty();
        } catch (QueryFault e) {
            return Optional.of(new Unsaved(stream.id(), fork, e));
        }
    }

    private void save(StageContext context, StreamId stream, Fork fork) throws QueryFault {
        AssetIdentity identity = context.state()
                .site(context.site())
                .flatMap(site -> site.identityOf(stream))
                .orElseThrow(() ->
                        QueryFault.lost(Messages.format("no server reports when stream `%s` was created", stream)));
        long originEnd = context.state()
                .find(context.otherSite(), stream)
                .filter(origin -> origin.hasLeader() && origin.isParked())
                .map(origin -> origin.stored().lastSequence())
                .orElse(fork.openedAfter());
        var promotion = new Promotion(context.roles().epoch(), identity, fork, originEnd);
        sites.control()
                .saveRecord(context.site(), stream.account(), Promotion.keyOf(stream.name()), promotion.toJson());
    }

    /** Also asks where it has seen none, because the observation may be older than the guard. */
    private void removeGuards(StageContext context) throws QueryFault {
        Set<AccountName> withClosedStreams = context.declaredStreams().stream()
                .filter(declared -> context.here(declared)
                        .filter(stream -> !stream.isParked())
                        .isEmpty())
                .map(StreamSpec::account)
                .collect(Collectors.toSet());
        List<AccountName> accounts = context.topology().streamAccounts().stream()
                .filter(account -> withClosedStreams.contains(account)
                        || context.guardOf(account).isPresent())
                .toList();
        sites.history().queryEach(accounts, account -> {
            sites.control().removeGuard(context.site(), account.text());
            return account;
        });
    }

    /** After a failure, each stream with overrides is changed by itself, to find those that the site rejects. */
    private List<String> apply(StageContext context, Map<StreamId, SettingOverrides> overrides, Finder finder)
            throws ApplyFailure, QueryFault, RecorderFault {
        StreamChanges changes = finder.find(context, overrides);
        if (overrides.isEmpty()) {
            run.apply(changes);
        } else if (!hasChangeFailed) {
            hasChangeFailed = tryApply(changes).isPresent();
            if (hasChangeFailed) {
                return List.of("a change has failed");
            }
        } else {
            run.apply(finder.find(
                    context.narrowedTo(declared -> !overrides.containsKey(StreamId.of(declared))), Map.of()));
            for (StreamId stream : new TreeSet<>(overrides.keySet())) {
                StageContext alone =
                        context.narrowedTo(declared -> StreamId.of(declared).equals(stream));
                tryApply(finder.find(alone, overrides)).ifPresent(failure -> dropOverrides(stream, failure));
            }
        }
        return Stream.concat(
                        changes.waitingFor().stream(),
                        changes.actions().stream().map(action -> action.describe() + " has no effect yet"))
                .toList();
    }

    private Optional<ApplyFailure> tryApply(StreamChanges changes) throws ApplyFailure, QueryFault, RecorderFault {
        try {
            run.apply(changes);
            return Optional.empty();
        } catch (ApplyFailure e) {
            if (!e.hasReason(ApplyFailure.Reason.CALL_FAILED) && !e.hasReason(ApplyFailure.Reason.STEP_TIMED_OUT)) {
                throw e;
            }
            return Optional.of(e);
        }
    }

    private void dropOverrides(StreamId stream, ApplyFailure failure) {
        asDeclared.add(stream);
        warnings.accept(Messages.format(
                "Stream `%s` lacks the settings that only the former primary had: %s",
                stream, failure.getMessage().lines().findFirst().orElse("")));
    }
}
