package io.stretchc.cluster.observe.monitoring;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.language.topology.ServerName;
import io.stretchc.platform.json.JsonText;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.NavigableSet;
import java.util.Random;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

class JszPagerTest {
    private static final ServerName SERVER = new ServerName("a");

    private final NavigableSet<String> accounts = new TreeSet<>();
    private final List<String> reported = new ArrayList<>();
    private final List<String> failures = new ArrayList<>();
    private final Random random = new Random(1);
    private int requests;

    /** How versions of nats-server select the accounts of a reply. */
    enum Paging {
        SORTED,
        FIRST_PAGE_UNSORTED,
        /** 2.9 also responds with a page if the requested account does not exist. */
        PAGE_FOR_UNKNOWN_ACCOUNT
    }

    static Stream<Arguments> sizes() {
        return Stream.of(Paging.values())
                .flatMap(paging -> Stream.of(0, 19, 20, 21, 41, 100, 1500).map(size -> Arguments.of(paging, size)));
    }

    @ParameterizedTest
    @MethodSource("sizes")
    void everyAccountIsReadOnceInFewRequests(Paging paging, int size) throws QueryFault {
        addAccounts(size);

        assertThat(read((options, streams) -> respond(paging, options, streams)).isComplete())
                .isTrue();

        assertThat(reported.stream().sorted()).containsExactlyElementsOf(accounts);
        assertThat(requests).isLessThanOrEqualTo(size < 20 ? 1 : size / 20 + 3);
    }

    /** The number of accounts stays the same, so counting them proves nothing. */
    @ParameterizedTest
    @EnumSource
    void lastingAccountsAreReadWhileOthersComeAndGo(Paging paging) throws QueryFault {
        for (int round = 0; round < 50; round++) {
            reported.clear();
            addAccounts(100);
            var lasting = new TreeSet<>(accounts);

            JszPager.Result result = read((options, streams) -> {
                for (int i = 0; i < 3; i++) {
                    accounts.remove(List.copyOf(accounts).get(random.nextInt(accounts.size())));
                }
                lasting.retainAll(accounts);
                addAccounts(100);
                return respond(paging, options, streams);
            });

            assertThat(result.isComplete()).isTrue();
            assertThat(reported).containsAll(lasting).doesNotHaveDuplicates();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "{\"error\":{\"code\":500}}", "{\"data\":{\"disabled\":true}}"})
    void aFailureOfAnyLaterRequestLeavesTheResultIncomplete(String reply) throws QueryFault {
        addAccounts(100);
        random.setSeed(2);
        read((options, streams) -> respond(Paging.FIRST_PAGE_UNSORTED, options, streams));
        assertThat(requests)
                .as("first page, listing, five pages, one account by name")
                .isEqualTo(8);

        for (int failing : IntStream.range(1, requests).toArray()) {
            requests = 0;
            random.setSeed(2);
            JszPager.Result result = read((options, streams) -> requests == failing
                    ? JsonText.parseOrMissing(reply)
                    : respond(Paging.FIRST_PAGE_UNSORTED, options, streams));

            assertThat(result.isComplete()).as("request %s", failing).isFalse();
        }
    }

    @Test
    void aServerThatWithholdsAccountsIsReported() throws QueryFault {
        addAccounts(30);

        JszPager.Result result = read((options, streams) -> respond(Paging.SORTED, options.put("limit", 5), streams));

        assertThat(result.isComplete()).isFalse();
        assertThat(failures).singleElement().asString().contains("5 of its 30");
    }

    private void addAccounts(int total) {
        while (accounts.size() < total) {
            accounts.add("A" + random.nextInt(Integer.MAX_VALUE));
        }
    }

    private JszPager.Result read(JszPager.Endpoint endpoint) throws QueryFault {
        ObjectNode details = JsonNodeFactory.instance.objectNode().put("streams", true);
        return new JszPager(endpoint, details, stream -> reported.add(stream.account()), failures::add).read();
    }

    private JsonNode respond(Paging paging, ObjectNode options, Consumer<StreamReport> streams) {
        requests++;
        ObjectNode reply = JsonNodeFactory.instance.objectNode();
        ArrayNode details =
                reply.putObject("data").put("accounts", accounts.size()).putArray("account_details");
        for (String account : select(paging, options)) {
            details.addObject().put("id", account);
            if (options.path("streams").asBoolean()) {
                streams.accept(StreamDetailParser.parse(SERVER, account, JsonText.parseOrMissing("{\"name\":\"S\"}")));
            }
        }
        return reply;
    }

    private List<String> select(Paging paging, ObjectNode options) {
        String wanted = options.path("account").asText();
        if (accounts.contains(wanted)) {
            return List.of(wanted);
        }
        if (!wanted.isEmpty() && paging != Paging.PAGE_FOR_UNKNOWN_ACCOUNT) {
            return List.of();
        }
        var ordered = new ArrayList<>(accounts);
        int offset = options.path("offset").asInt();
        if (offset == 0 && paging != Paging.SORTED) {
            Collections.shuffle(ordered, random);
        }
        return ordered.stream()
                .skip(offset)
                .limit(options.path("limit").asInt(1024))
                .toList();
    }
}
