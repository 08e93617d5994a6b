package io.stretchc.lab.nats;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.nats.client.NKey;
import io.nats.client.support.JwtUtils;
import io.stretchc.lab.process.LabOperator;
import io.stretchc.language.topology.AccountName;
import io.stretchc.language.topology.AccountSpec;
import io.stretchc.language.topology.Bytes;
import io.stretchc.language.topology.Topology;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Issues the operator, the accounts and the users of a lab with tenants. Only the seeds of the users are kept. */
public final class OperatorIssuer {
    private static final String TENANT_PREFIX = "tenant";
    private static final long UNLIMITED = -1;
    private static final List<String> CONNECTION_LIMITS =
            List.of("subs", "data", "payload", "imports", "exports", "conn", "leaf");

    private final SecureRandom random = new SecureRandom();
    private final NKey operator = NKey.createOperator(random);

    private OperatorIssuer() throws GeneralSecurityException, IOException {}

    /**
     * Issues an account for each one that the topology names. Commands get the credentials of those that have JetStream
     * and a user in the topology.
     *
     * @param tenants further accounts are added until there are this many, besides the system account
     */
    public static LabOperator issue(Topology topology, int tenants) {
        try {
            return new OperatorIssuer().issueAll(accountsOf(topology, tenants));
        } catch (GeneralSecurityException | IOException e) {
            throw new IllegalStateException("every Java makes keys", e);
        }
    }

    /** Returns the accounts to issue, the system account first. */
    private static List<AccountSpec> accountsOf(Topology topology, int tenants) {
        var accounts = new LinkedHashMap<AccountName, AccountSpec>();
        topology.access().accounts().forEach(account -> accounts.put(account.name(), account));
        topology.streams().forEach(stream -> addIfMissing(accounts, stream.account()));
        if (topology.access().systemAccountName().isEmpty()) {
            var name = new AccountName(accounts.containsKey(new AccountName("SYS")) ? "SYS_LAB" : "SYS");
            accounts.put(name, new AccountSpec(name, /* system= */ true, List.of()));
        }
        for (int number = accounts.size(); accounts.size() <= tenants; number++) {
            addIfMissing(accounts, new AccountName(TENANT_PREFIX + number));
        }
        return accounts.values().stream()
                .sorted(Comparator.comparing(account -> !account.system()))
                .toList();
    }

    private static void addIfMissing(Map<AccountName, AccountSpec> accounts, AccountName name) {
        accounts.putIfAbsent(name, new AccountSpec(name, /* system= */ false, List.of()));
    }

    private LabOperator issueAll(List<AccountSpec> specs) throws GeneralSecurityException, IOException {
        var accounts = new ArrayList<LabOperator.Account>();
        for (AccountSpec spec : specs) {
            accounts.add(issueAccount(spec));
        }
        ObjectNode claims =
                claims("operator").put("system_account", accounts.get(0).id());
        return new LabOperator(sign(operator, publicKey(operator), "stretchc-lab", claims), accounts);
    }

    /**
     * An account that the topology names by its public key keeps that key. The lab does not have its seed, and needs
     * none: the operator may give any account a signing key.
     */
    private LabOperator.Account issueAccount(AccountSpec spec) throws GeneralSecurityException, IOException {
        String name = spec.name().text();
        String id = isAccountKey(name) ? name : publicKey(NKey.createAccount(random));
        NKey signingKey = NKey.createAccount(random);
        ObjectNode claims = claims("account");
        claims.putArray("signing_keys").add(publicKey(signingKey));
        claims.set("limits", limitsOf(spec));
        NKey user = NKey.createUser(random);
        return new LabOperator.Account(
                name,
                id,
                isManaged(spec),
                sign(operator, id, name, claims),
                JwtUtils.issueUserJWT(signingKey, id, publicKey(user), "stretchc-lab"),
                new String(user.getSeed()));
    }

    private static boolean isManaged(AccountSpec spec) {
        boolean hasUser = spec.isGlobal() || !spec.users().isEmpty();
        return spec.system() || (hasUser && spec.jetstream().enabled());
    }

    private static boolean isAccountKey(String name) {
        try {
            return NKey.isValidPublicAccountKey(name.toCharArray());
        } catch (IllegalArgumentException e) {
            return false; // the library throws this for a text that is no key at all
        }
    }

    private static ObjectNode limitsOf(AccountSpec spec) {
        ObjectNode limits = JsonNodeFactory.instance.objectNode().put("wildcards", true);
        CONNECTION_LIMITS.forEach(limit -> limits.put(limit, UNLIMITED));
        AccountSpec.JetStreamLimits jetStream = spec.jetstream();
        if (jetStream.enabled() && !spec.system()) {
            limits.put("mem_storage", orUnlimited(jetStream.maxMemory()))
                    .put("disk_storage", orUnlimited(jetStream.maxFile()))
                    .put("streams", orUnlimited(jetStream.maxStreams()))
                    .put("consumer", orUnlimited(jetStream.maxConsumers()));
        }
        return limits;
    }

    private static long orUnlimited(@Nullable Bytes limit) {
        return limit == null ? UNLIMITED : limit.count();
    }

    private static long orUnlimited(@Nullable Integer limit) {
        return limit == null ? UNLIMITED : limit;
    }

    private static ObjectNode claims(String type) {
        return JsonNodeFactory.instance.objectNode().put("type", type).put("version", 2);
    }

    private static String sign(NKey issuer, String subject, String name, ObjectNode claims)
            throws GeneralSecurityException, IOException {
        return JwtUtils.issueJWT(
                issuer, subject, name, null, JwtUtils.currentTimeSeconds(), publicKey(issuer), claims::toString);
    }

    private static String publicKey(NKey key) throws GeneralSecurityException, IOException {
        return new String(key.getPublicKey());
    }
}
