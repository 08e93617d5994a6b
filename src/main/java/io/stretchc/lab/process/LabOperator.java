package io.stretchc.lab.process;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.databind.JsonNode;
import io.stretchc.compiler.resolve.ResolvedTopology;
import io.stretchc.language.topology.Access;
import io.stretchc.language.topology.AccountName;
import io.stretchc.language.topology.AccountSpec;
import io.stretchc.language.topology.Setting;
import io.stretchc.language.topology.StreamSpec;
import io.stretchc.language.topology.Topology;
import io.stretchc.nats.Credentials;
import io.stretchc.platform.json.JsonText;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Optional;

/**
 * The NATS operator of a lab with tenants, with the accounts that it has issued.
 *
 * @param accounts the system account, the other accounts of the topology, and then the lab's own tenants
 */
public record LabOperator(
        @JsonProperty("jwt") String jwt,
        @JsonProperty("accounts") List<Account> accounts) {
    public static final int MAX_TENANTS = 200;

    /**
     * An account, with one user who may do everything in it.
     *
     * @param name the name in the topology, or one that the lab chose
     * @param id the public key, by which servers know the account
     * @param managed whether commands get the credentials of the user; otherwise only the lab's applications do
     */
    public record Account(
            @JsonProperty("name") String name,
            @JsonProperty("id") String id,
            @JsonProperty("managed") boolean managed,
            @JsonProperty("jwt") String jwt,
            @JsonProperty("user_jwt") String userJwt,
            @JsonProperty("user_seed") String userSeed) {
        public Credentials credentials() {
            return new Credentials.UserJwt(userJwt, userSeed);
        }

        /** Returns whether the account's claims allow it any storage, which is how servers decide on JetStream. */
        public boolean hasJetStream() {
            byte[] claims = Base64.getUrlDecoder().decode(jwt.split("\\.", -1)[1]);
            JsonNode limits = JsonText.parseOrMissing(new String(claims, StandardCharsets.UTF_8))
                    .at("/nats/limits");
            return limits.path("mem_storage").asLong() != 0
                    || limits.path("disk_storage").asLong() != 0;
        }

        /** Returns the path of the user's creds file, relative to the lab's directory. */
        String credsFile() {
            return "credentials/" + id + ".creds";
        }

        /** Returns the content of the user's creds file. */
        String credsText() {
            return """
                    -----BEGIN NATS USER JWT-----
                    %s
                    ------END NATS USER JWT------

                    -----BEGIN USER NKEY SEED-----
                    %s
                    ------END USER NKEY SEED------
                    """.formatted(userJwt, userSeed);
        }

        /** Hides the secrets. */
        @Override
        public String toString() {
            return name;
        }
    }

    public Account systemAccount() {
        return accounts.get(0);
    }

    /** Returns all accounts except the system account. */
    public List<Account> tenants() {
        return accounts.subList(1, accounts.size());
    }

    public Optional<Account> findAccount(String nameOrId) {
        return accounts.stream()
                .filter(account ->
                        account.name().equals(nameOrId) || account.id().equals(nameOrId))
                .findFirst();
    }

    List<String> accountNames() {
        return accounts.stream().map(Account::name).toList();
    }

    /**
     * Returns a topology as it would be written for this operator: in operator mode, with public keys in place of the
     * names of accounts. Accounts that this operator has not issued keep their names.
     */
    public ResolvedTopology translate(ResolvedTopology topology) {
        Topology source = topology.source();
        List<AccountSpec> declared = source.access().accounts().stream()
                .map(account -> new AccountSpec(
                        idOf(account.name()),
                        account.system(),
                        account.withOnlyContexts().users()))
                .toList();
        var access = new Access(declared, List.of(), settings(), null);
        List<StreamSpec> streams = source.streamEntries().stream()
                .map(stream -> stream.withAccounts(this::idOf))
                .toList();
        return topology.withStreams(streams).withAccess(access);
    }

    private AccountName idOf(AccountName name) {
        return findAccount(name.text())
                .map(account -> new AccountName(account.id()))
                .orElse(name);
    }

    /** Returns the access settings of the lab's servers, which declare the accounts that commands may use. */
    Access access() {
        List<AccountSpec> managed = accounts.stream()
                .filter(Account::managed)
                .map(account ->
                        new AccountSpec(new AccountName(account.id()), account.equals(systemAccount()), List.of()))
                .toList();
        return new Access(managed, List.of(), settings(), null);
    }

    /** Every server preloads all accounts, so that one that starts later needs no other server to know them. */
    private Access.Operator settings() {
        List<Setting.Entry> preloaded = accounts.stream()
                .map(account -> new Setting.Entry(account.id(), new Setting.Text(account.jwt())))
                .toList();
        return new Access.Operator(
                null,
                new Setting.Block(List.of(
                        new Setting.Entry("operator", new Setting.Text(jwt)),
                        new Setting.Entry(
                                "system_account",
                                new Setting.Text(systemAccount().id())),
                        new Setting.Entry("resolver_preload", new Setting.Block(preloaded)))));
    }

    /** Returns the setting for a server's resolver, which needs a directory of its own. */
    static Setting.Block resolverIn(Path directory) {
        var resolver = new Setting.Block(List.of(
                new Setting.Entry("type", new Setting.Text("full")),
                new Setting.Entry("dir", new Setting.Text(directory.toString()))));
        return new Setting.Block(List.of(new Setting.Entry("resolver", resolver)));
    }

    /** Hides the JWTs. */
    @Override
    public String toString() {
        return "LabOperator" + accountNames();
    }
}
