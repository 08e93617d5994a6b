package io.stretchc.recovery.mirroring;

import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.cluster.snapshot.ServerLimits;
import io.stretchc.compiler.mirroring.GuardStream;
import io.stretchc.compiler.mirroring.SiteView;
import io.stretchc.compiler.resolve.ClusterModel;
import io.stretchc.language.jetstream.Subjects;
import io.stretchc.language.topology.AccountName;
import io.stretchc.language.topology.StreamSpec;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.mirroring.state.SiteStream;
import io.stretchc.recovery.steps.StreamId;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Finds the {@link GuardStream}s that a site needs while it is not the primary.
 *
 * @param context that site
 */
public record StandbyGuards(StageContext context) {
    /** The meta group counts towards {@code max_ha_assets}. */
    private static final int OTHER_HA_ASSETS = 1;

    /** Returns the accounts whose guard is missing, has other subjects, or takes room that other streams need. */
    public List<AccountName> findOutdated() {
        return context.topology().streamAccounts().stream()
                .filter(account -> !findSubjects(account).equals(subjectsOfGuard(account)))
                .toList();
    }

    /** Returns the accounts in which an application could open a stream, whether or not they have room for a guard. */
    public List<AccountName> findUnguarded() {
        return context.topology().streamAccounts().stream()
                .filter(account -> !subjectsOfGuard(account).containsAll(findNeededSubjects(account)))
                .toList();
    }

    /** Brings the guards up to date, and returns a warning for each that fails. Mirroring works without them. */
    public List<String> update(Sites sites) throws QueryFault {
        return sites.history().queryEach(findOutdated(), account -> tryUpdate(account, sites.control())).stream()
                .flatMap(Optional::stream)
                .toList();
    }

    private Optional<String> tryUpdate(AccountName account, ControlStreams control) {
        SortedSet<String> subjects = findSubjects(account);
        try {
            if (subjects.isEmpty()) {
                control.removeGuard(context.site(), account.text());
            } else {
                int voters = cluster().voters().size();
                control.saveGuard(context.site(), GuardStream.declare(account, context.site(), voters, subjects));
            }
            return Optional.empty();
        } catch (QueryFault e) {
            return Optional.of(Messages.format("""
                    An application may be able to open its streams in the standby: %s. When the cause is fixed, run `plan` \
                    and `apply` again.""", Messages.toOneLine(e.getMessage())));
        }
    }

    private Set<String> subjectsOfGuard(AccountName account) {
        return context.guardOf(account)
                .map(guard -> Set.copyOf(guard.form().subjects()))
                .orElse(Set.of());
    }

    private SortedSet<String> findSubjects(AccountName account) {
        return hasRoom(account) ? findNeededSubjects(account) : new TreeSet<>();
    }

    /** An application sends the subjects that the topology declares, or else those that it gave the live stream. */
    private SortedSet<String> findNeededSubjects(AccountName account) {
        var subjects = new TreeSet<String>();
        for (StreamSpec declared : declaredIn(account)) {
            Optional<String> chosen = GuardStream.chooseSubject(declared.storedSubjects());
            chosen.ifPresent(subjects::add);
            context.there(declared)
                    .filter(SiteStream::acceptsWrites)
                    .map(origin -> origin.form().subjects())
                    .filter(live -> chosen.isEmpty()
                            || !Subjects.findUncovered(List.of(chosen.get()), live)
                                    .isEmpty())
                    .flatMap(GuardStream::chooseSubject)
                    .ifPresent(subjects::add);
        }
        List<String> taken = streamsHere()
                .filter(stream -> stream.id().account().equals(account.text()) && stream.acceptsWrites())
                .flatMap(stream -> stream.form().subjects().stream())
                .toList();
        return new TreeSet<>(Subjects.findUncovered(List.copyOf(subjects), taken));
    }

    private List<StreamSpec> declaredIn(AccountName account) {
        return context.topology().source().streams().stream()
                .filter(declared -> declared.account().equals(account))
                .toList();
    }

    /** Returns all streams of the site but its guards. */
    private Stream<SiteStream> streamsHere() {
        return context.state().site(context.site()).stream()
                .flatMap(site -> site.streams().values().stream())
                .filter(stream -> !stream.id().name().equals(GuardStream.name(context.site())));
    }

    /** Mirrors, copies of consumers and saved messages come first. */
    private boolean hasRoom(AccountName account) {
        int maxStreams = context.topology().source().access().accounts().stream()
                .filter(declared -> declared.name().equals(account))
                .flatMap(declared -> Stream.ofNullable(declared.jetstream().maxStreams()))
                .findFirst()
                .orElse(0);
        return (maxStreams <= 0 || countNeededStreams(account.text()::equals) < maxStreams)
                && (context.guardOf(account).isPresent() || hasRoomForHaAssets());
    }

    /** Counts as if each server had a replica of everything. */
    private boolean hasRoomForHaAssets() {
        OptionalLong limit = cluster().servers().stream()
                .mapToLong(server -> ServerLimits.declaredBy(server).maxHaAssets())
                .filter(max -> max > 0)
                .min();
        if (limit.isEmpty()) {
            return true;
        }
        long consumers = context.topology().source().streams().stream()
                .mapToLong(declared -> Stream.concat(context.here(declared).stream(), context.there(declared).stream())
                        .mapToInt(stream -> stream.consumers().size())
                        .reduce(declared.presentConsumers().size(), Math::max))
                .sum();
        int guards = context.topology().streamAccounts().size();
        return countNeededStreams(account -> true) + consumers + guards + OTHER_HA_ASSETS <= limit.getAsLong();
    }

    private long countNeededStreams(Predicate<String> isCounted) {
        Stream<StreamId> declared = Stream.concat(
                        context.topology().source().streams().stream().filter(StreamSpec::isMirrored),
                        context.topology().controlBuckets(context.site(), context.roles()).stream())
                .map(StreamId::of);
        Stream<StreamId> streams =
                Stream.concat(declared, streamsHere().map(SiteStream::id)).distinct();
        Stream<StreamId> withPossibleTails = context.formerOrigins().stream().map(SiteStream::id);
        return Stream.concat(streams, withPossibleTails)
                .filter(stream -> isCounted.test(stream.account()))
                .count();
    }

    private ClusterModel cluster() {
        return context.topology().resolve(SiteView.ofServers(context.site())).backbone();
    }
}
