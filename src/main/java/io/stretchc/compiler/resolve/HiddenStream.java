package io.stretchc.compiler.resolve;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.stretchc.language.topology.AccountSpec;
import io.stretchc.language.topology.AccountSpec.Mapping;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A stream whose JetStream API no client can reach. nats-server answers for a mirror that is still copying as if it were complete,
 * and no setting of a stream prevents that. So mappings of the account send these requests to a subject without responders.
 * Publishing, and receiving and acknowledging through existing consumers, are not affected.
 */
public record HiddenStream(
        @JsonProperty("account") String account,
        @JsonProperty("name") String name) {
    /** The prefix under which an account with hidden streams still has the whole API. */
    public static final String API_ALIAS = "_stretchc.api";

    private static final String API = "$JS.API";
    private static final String NOWHERE = "_stretchc.hidden";
    private static final String REST = ".>";
    private static final int ALL_MESSAGES = 100;

    /** Returns an account with the mappings that hide those of the streams that it has. Applying this again changes nothing. */
    static AccountSpec hide(List<HiddenStream> streams, AccountSpec account, @Nullable String domain) {
        List<String> prefixes = domain == null ? List.of(API) : List.of(API, "$JS." + domain + ".API");
        List<Mapping> hiding = streams.stream()
                .filter(stream -> stream.account.equals(account.name().text()))
                .flatMap(stream -> prefixes.stream().flatMap(stream::subjects))
                .map(subject -> map(subject, destinationOf(subject)))
                .toList();
        if (hiding.isEmpty()) {
            return account;
        }
        return account.withMappings(Stream.of(account.mappings(), hiding, List.of(map(API_ALIAS + REST, API + REST)))
                .flatMap(List::stream)
                .distinct()
                .toList());
    }

    /** Returns whether a mapping in a normalized configuration is one of those that hide streams. */
    public static boolean isHiding(String subject, Object destinations) {
        return subject.equals(API_ALIAS + REST) || destinations.equals(List.of(destinationOf(subject)));
    }

    private static String destinationOf(String subject) {
        return subject.endsWith(REST) ? NOWHERE + REST : NOWHERE;
    }

    private static Mapping map(String subject, String destination) {
        return new Mapping(subject, destination, ALL_MESSAGES, /* cluster= */ null, /* site= */ null);
    }

    /** Returns the subjects that a server maps while the stream is hidden. */
    public List<String> subjects() {
        return subjects(API).toList();
    }

    private Stream<String> subjects(String prefix) {
        return Stream.of(
                        "STREAM.*." + name,
                        "STREAM.MSG.*." + name,
                        "DIRECT.GET." + name,
                        "DIRECT.GET." + name + REST,
                        "CONSUMER.CREATE." + name,
                        "CONSUMER.CREATE." + name + REST,
                        "CONSUMER.DURABLE.CREATE." + name + REST,
                        "CONSUMER.DELETE." + name + REST)
                .map(endpoint -> prefix + "." + endpoint);
    }
}
