package io.stretchc.compiler.check;

import io.stretchc.compiler.resolve.ResolvedTopology;
import io.stretchc.compiler.resolve.ServerModel;
import io.stretchc.compiler.resolve.StoreRoom;
import io.stretchc.language.diag.Code;
import io.stretchc.language.diag.Messages;
import io.stretchc.language.diag.Path;
import io.stretchc.language.syntax.Diagnostics;
import io.stretchc.language.syntax.Diagnostics.Link;
import io.stretchc.language.topology.AccountSpec;
import io.stretchc.language.topology.Bytes;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.SiteName;
import io.stretchc.language.topology.StreamSpec;
import io.stretchc.language.topology.Tag;
import io.stretchc.language.topology.Topology;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Checks whether the servers, and those that a site's loss leaves, have room for what streams and accounts reserve, and whether the
 * limits of the accounts allow it.
 */
final class RoomRules implements Rule {
    @Override
    public void check(ResolvedTopology topology, Diagnostics found) {
        limits(topology.source(), found);
        if (topology.membersUnclear(topology.backbone())) {
            return;
        }
        accounts(topology, found);
        endless(topology, found);
        if (fits(topology, null, found)) {
            topology.source().sites().forEach(site -> fits(topology, site.name(), found));
        }
    }

    /** One stream without an end fills the servers of all others. Work queues and interest streams empty themselves. */
    private static void endless(ResolvedTopology topology, Diagnostics found) {
        boolean limited = topology.backbone().voters().stream()
                .anyMatch(s -> Bytes.limit(s.limits().maxFileStore()) > 0);
        Path.ROOT.child("streams").each(limited ? topology.source().streams() : List.of(), (stream, at) -> {
            StreamSpec.Config c = stream.config();
            boolean ends = Stream.of(c.mirror(), c.maxMsgs(), c.maxBytes(), c.maxAge(), c.maxMsgsPerSubject())
                    .anyMatch(Objects::nonNull);
            if (c.storage().equals("file") && c.retention().equals("limits") && !ends) {
                found.add(Code.ST108, at.child("name"), """
                        The stream `%s` has no limit, and can fill `max_file_store` of its servers. Full servers store
                        nothing for any stream.

                        Set `max_bytes`, `max_age` or `max_msgs`.""", stream.name());
            }
        });
    }

    /**
     * An account is refused by a single server that has less room than all accounts may use (2.12.15). A cluster takes it, and
     * the limit of the account is never reached.
     */
    private static void accounts(ResolvedTopology topology, Diagnostics found) {
        List<Long> rooms = topology.backbone().voters().stream()
                .map(s -> Bytes.limit(s.limits().maxFileStore()))
                .toList();
        long room = rooms.stream().mapToLong(r -> r).sum();
        long sum = 0;
        List<AccountSpec> accounts = topology.source().access().accounts();
        for (int i = 0; i < accounts.size() && !rooms.contains(0L); i++) {
            long own = Bytes.limit(accounts.get(i).jetstream().maxFile());
            sum = topology.backbone().lone() ? sum + own : own;
            if (sum > room) {
                Path at = Path.ROOT.child("accounts").at(i).child("jetstream").child("max_file");
                found.add(Code.ST107, at, """
                        With the account `%s`, %s bytes of file storage are promised, but `max_file_store` allows %s on
                        all servers together.

                        Lower `max_file` of the account, or raise `max_file_store` of the servers.
                        """, accounts.get(i).name(), sum, room);
                return;
            }
        }
    }

    /** Returns whether all streams find room when a site is lost, or while none is. */
    private static boolean fits(ResolvedTopology topology, @Nullable SiteName lost, Diagnostics found) {
        List<ServerModel> left = topology.backbone().voters().stream()
                .filter(s -> lost == null || !lost.equals(s.site()))
                .toList();
        var room = new StoreRoom(left);
        List<StreamSpec> streams = topology.source().streams();
        for (int i = 0; i < streams.size(); i++) {
            StreamSpec stream = streams.get(i);
            long most = Bytes.limit(stream.config().maxBytes());
            if (most == 0 || !stream.config().storage().equals("file")) {
                continue;
            }
            List<StoreRoom.Shortage> lacking = where(topology.source(), stream, left)
                    .map(w -> room.take(w, stream.replicas(), most, List.of()))
                    .orElse(List.of());
            if (!lacking.isEmpty()) {
                StoreRoom.Shortage worst = lacking.get(0);
                List<ServerName> full =
                        lacking.stream().map(StoreRoom.Shortage::server).toList();
                Path at = Path.ROOT.child("streams").at(i).child("max_bytes");
                String when = lost == null ? "The" : "When the site " + Messages.of(lost) + " is lost, the";
                Code code = lost == null ? Code.ST107 : Code.ST105;
                long needed = worst.needed();
                found.add(code, at, """
                        %s stream `%s` finds no room: its replicas and those before it reserve %s bytes on %s, with a
                        `max_file_store` of %s.

                        Raise `max_file_store` of these servers to at least %s, or lower `max_bytes` of the streams.
                        """, when, stream.name(), needed, full, worst.limit(), needed);
                return false;
            }
        }
        return true;
    }

    /** The servers among which its replicas go: of its placement, else of a fallback, else of a site that is left. */
    private static Optional<List<ServerName>> where(Topology t, StreamSpec stream, List<ServerModel> left) {
        var options = new ArrayList<List<ServerName>>();
        options.add(names(left, s -> Tag.matches(s.tags(), t.tags(stream))));
        t.fallbacks(stream.placement()).forEach(f -> options.add(names(left, s -> Tag.matches(s.tags(), f.tags()))));
        t.sites().forEach(site -> options.add(names(left, s -> site.name().equals(s.site()))));
        return options.stream().filter(o -> o.size() >= stream.replicas()).findFirst();
    }

    private static List<ServerName> names(List<ServerModel> servers, Predicate<ServerModel> wanted) {
        return servers.stream().filter(wanted).map(ServerModel::name).toList();
    }

    /**
     * Checks what an account's streams reserve against its limit. A stream with {@code max_bytes} reserves them in full,
     * once per replica, when it is created; a stream that no longer fits is refused with 500/10047 (2.9.10, 2.12.15,
     * 2.15.1); 2.10.27 can let one more in.
     */
    private static void limits(Topology t, Diagnostics found) {
        Path.ROOT.child("accounts").each(t.access().accounts(), (account, at) -> {
            limit(t, account, "file", at.child("jetstream").child("max_file"), found);
            limit(t, account, "memory", at.child("jetstream").child("max_memory"), found);
        });
    }

    private static void limit(Topology t, AccountSpec account, String storage, Path at, Diagnostics found) {
        AccountSpec.JetStreamLimits limits = account.jetstream();
        Bytes limit = storage.equals("file") ? limits.maxFile() : limits.maxMemory();
        if (limit == null || limit.count() < 0) {
            return;
        }
        BigInteger sum = BigInteger.ZERO;
        List<StreamSpec> streams = t.streams();
        for (int i = 0; i < streams.size(); i++) {
            StreamSpec stream = streams.get(i);
            if (!stream.account().equals(account.name())
                    || !stream.config().storage().equals(storage)) {
                continue;
            }
            long most = Bytes.limit(stream.config().maxBytes());
            sum = sum.add(BigInteger.valueOf(most).multiply(BigInteger.valueOf(stream.replicas())));
            if (most > 0 && sum.compareTo(BigInteger.valueOf(limit.count())) > 0) {
                Path last = Path.ROOT.child("streams").at(i).child("max_bytes");
                var over = new Link(last, "this stream exceeds the limit");
                found.add(Code.ST104, at, over, """
                        Account `%s` is limited to %s bytes of %s storage, but with stream `%s` its streams reserve %s
                        bytes: `max_bytes` counts once per replica.

                        Raise the limit to the reserved size, or lower `max_bytes` of the streams.
                        """, account.name(), limit.count(), storage, stream.name(), sum);
                return;
            }
        }
    }
}
