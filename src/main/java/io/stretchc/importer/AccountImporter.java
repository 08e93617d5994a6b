package io.stretchc.importer;

import io.stretchc.compiler.conf.ConfBlock;
import io.stretchc.compiler.conf.ConfBlock.UnresolvedVariable;
import io.stretchc.language.topology.AccountName;
import io.stretchc.language.topology.ServerVersion;
import io.stretchc.release.SettingKey;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Converts accounts and users to their form in the topology. Passwords become references, while bcrypt hashes are kept.
 * A setting that the topology's keys cannot fully express goes to {@code extra} instead.
 */
final class AccountImporter {
    /** The settings of the global account, which are at the top level of a configuration. */
    static final Set<String> GLOBAL_ACCOUNT_SETTINGS = Set.of("authorization", "mappings");

    private static final String GLOBAL_ACCOUNT = AccountName.GLOBAL.text();
    private static final SettingKey AUTHORIZATION_KEY = SettingKey.ROOT.child("authorization");
    private static final SettingKey USER_KEY =
            AUTHORIZATION_KEY.child("users").item().orElseThrow();
    private static final Pattern BCRYPT_HASH = Pattern.compile("\\$2[aby]\\$[0-9]{2}\\$[./A-Za-z0-9]{53}");

    /** A mapping's destination in a normalized configuration: "subject", then optionally " 20%" and " in cluster". */
    private static final Pattern DESTINATION = Pattern.compile("(.+?)(?: (\\d{1,3})%)?(?: in (.+))?");

    private static final Set<String> SIZE_LIMITS = Set.of("max_memory", "max_file");
    private static final Set<String> COUNT_LIMITS = Set.of("max_streams", "max_consumers");
    private static final Set<String> USER_IDENTITY_KEYS = Set.of("user", "nkey", "password", "include");
    private static final Set<String> PERMISSION_KEYS = Set.of("publish", "subscribe", "allow_responses");

    private final SecretRegistry secrets;
    private final ExtraSettings extraSettings;
    private final String clusterName;
    private final Map<String, ConfBlock> confBySite;
    private final Set<String> contextNames = new HashSet<>();

    /**
     * Creates an importer for one cluster.
     *
     * @param clusterName the prefix for the names of CLI contexts
     * @param confBySite the configuration of one server of each site, since subject mappings may differ between sites
     */
    AccountImporter(
            SecretRegistry secrets, ServerVersion version, String clusterName, Map<String, ConfBlock> confBySite) {
        this.secrets = secrets;
        this.extraSettings = ExtraSettings.shared(secrets, version);
        this.clusterName = clusterName;
        this.confBySite = confBySite;
    }

    List<YamlMap> importAccounts(ConfBlock conf) {
        String systemAccount = Objects.requireNonNullElse(conf.text("system_account"), "$SYS");
        ConfBlock declared = conf.block("accounts");
        var accounts = new ArrayList<YamlMap>();
        for (String name : declared.keySet()) {
            accounts.add(importAccount(name, name.equals(systemAccount), declared.block(name)));
        }
        boolean hasOnlySystemAccount = declared.keySet().stream().allMatch(systemAccount::equals);
        if (hasOnlySystemAccount || GLOBAL_ACCOUNT_SETTINGS.stream().anyMatch(conf::containsKey)) {
            accounts.add(importGlobalAccount(conf.block("authorization")));
        }
        return accounts;
    }

    private YamlMap importGlobalAccount(ConfBlock authorization) {
        ConfBlock conf = authorization.with("jetstream", "enabled");
        Object token = conf.remove("token");
        YamlMap account = importAccount(GLOBAL_ACCOUNT, /* isSystem= */ false, conf);
        if (token != null) {
            account.put(
                    "users",
                    List.of(new YamlMap().add("password", importPassword(authorization, "token", "authorization"))));
        }
        return account;
    }

    private YamlMap importAccount(String name, boolean isSystem, ConfBlock conf) {
        SettingKey key = name.equals(GLOBAL_ACCOUNT)
                ? AUTHORIZATION_KEY
                : SettingKey.ROOT.child("accounts").child(name);
        var account = new YamlMap().add("name", name);
        var extra = new YamlMap();
        YamlMap limits = importJetStreamLimits(conf.block("jetstream"), extra);
        if (isSystem) {
            account.put("system", true);
        } else if (!conf.containsKey("jetstream")) {
            limits.put("enabled", false);
        }
        account.add("jetstream", limits);
        conf.forEach((setting, value) -> {
            Object imported = switch (setting) {
                case "default_permissions" -> importPermissions(value);
                case "users" -> importUsers(value, name);
                case "exports" -> importEach(value, AccountImporter::importExport);
                case "imports" -> importEach(value, AccountImporter::importImport);
                default -> null;
            };
            if (imported != null) {
                account.put(setting, imported);
            } else if (!setting.equals("jetstream") && !setting.equals("mappings")) {
                extra.putIfNotNull(setting, extraSettings.convert(conf, key, setting, name));
            }
        });
        return account.add("mappings", importMappings(name)).add("extra", extra);
    }

    /** Returns the limits for which the topology has keys, and adds the others to {@code extra}. */
    private static YamlMap importJetStreamLimits(ConfBlock jetStream, YamlMap extra) {
        var limits = new YamlMap();
        jetStream.forEach((name, value) -> {
            if (!SIZE_LIMITS.contains(name) && !COUNT_LIMITS.contains(name)) {
                extra.child("jetstream").put(name, value);
            } else if (value instanceof Long limit && limit >= 0) {
                limits.put(name, SIZE_LIMITS.contains(name) ? Sizes.abbreviate(limit) : limit);
            }
        });
        return limits;
    }

    /** The first user with a password and without restrictions gets a context for the {@code nats} CLI. */
    private @Nullable List<YamlMap> importUsers(Object value, String account) {
        List<YamlMap> users = importEach(value, this::importUser);
        if (users != null) {
            users.stream()
                    .filter(user -> user.containsKey("user")
                            && user.containsKey("password")
                            && !user.containsKey("permissions"))
                    .findFirst()
                    .ifPresent(user -> user.put("context", createContext(user, account)));
        }
        return users;
    }

    /** Accounts such as {@code SHOP} and {@code $SHOP} give the same name, which then gets a number. */
    private YamlMap createContext(YamlMap user, String account) {
        String base = (clusterName + "-" + account)
                .toLowerCase(Locale.ROOT)
                .replaceAll("[^a-z0-9]+", "-")
                .replaceAll("^-|-$", "");
        String name = base;
        for (int number = 2; !contextNames.add(name); number++) {
            name = base + "-" + number;
        }
        var context = new YamlMap().add("name", name);
        if (!user.child("password").containsKey("env")) {
            context.put("password_env", SecretRegistry.variableName(String.valueOf(user.get("user")), "password"));
        }
        return context;
    }

    private YamlMap importUser(ConfBlock conf) {
        Object identity = conf.get("user");
        String name = identity instanceof UnresolvedVariable variable ? variable.variable() : String.valueOf(identity);
        var user = new YamlMap()
                .add("user", identity == null || identity instanceof UnresolvedVariable ? null : name)
                .add("nkey", conf.text("nkey"));
        if (conf.containsKey("password")) {
            user.add("password", importPassword(conf, "password", name));
        } else if (!conf.containsKey("nkey")) {
            // An include that could not be read is assumed to hold the password.
            user.add("password", new YamlMap().add("file", conf.text("include")));
        }
        var extra = new YamlMap();
        conf.forEach((setting, value) -> {
            YamlMap permissions = setting.equals("permissions") ? importPermissions(value) : null;
            if (permissions != null) {
                user.put(setting, permissions);
            } else if (!USER_IDENTITY_KEYS.contains(setting)
                    || (value instanceof UnresolvedVariable && !setting.equals("password"))) {
                extra.putIfNotNull(setting, extraSettings.convert(conf, USER_KEY, setting, name));
            }
        });
        return user.add("extra", extra);
    }

    private YamlMap importPassword(ConfBlock block, String setting, String owner) {
        String value = String.valueOf(block.get(setting));
        return BCRYPT_HASH.matcher(value).matches()
                ? new YamlMap().add("bcrypt", value)
                : secrets.registerPassword(block, setting, owner);
    }

    /** Imports the subject mappings of an account. Where the sites differ on a subject, each mapping names its site. */
    private List<YamlMap> importMappings(String account) {
        var destinationsBySubjectAndSite = new TreeMap<String, Map<String, List<?>>>();
        confBySite.forEach((site, conf) -> {
            ConfBlock owner = account.equals(GLOBAL_ACCOUNT)
                    ? conf
                    : conf.block("accounts").block(account);
            owner.block("mappings")
                    .forEach((subject, destinations) -> destinationsBySubjectAndSite
                            .computeIfAbsent(subject, absent -> new LinkedHashMap<>())
                            .put(site, (List<?>) destinations));
        });
        var mappings = new ArrayList<YamlMap>();
        destinationsBySubjectAndSite.forEach((subject, bySite) -> {
            Set<List<?>> variants = Set.copyOf(bySite.values());
            if (bySite.size() == confBySite.size() && variants.size() == 1) {
                mappings.addAll(importDestinations(subject, variants.iterator().next(), null));
            } else {
                bySite.forEach(
                        (site, destinations) -> mappings.addAll(importDestinations(subject, destinations, site)));
            }
        });
        return mappings;
    }

    private static List<YamlMap> importDestinations(String subject, List<?> destinations, @Nullable String site) {
        var mappings = new ArrayList<YamlMap>();
        for (Object destination : destinations) {
            Matcher parts = DESTINATION.matcher(destination.toString());
            if (parts.matches()) {
                mappings.add(new YamlMap()
                        .add("subject", subject)
                        .add("to", parts.group(1))
                        .add("weight", parts.group(2) == null ? null : Long.valueOf(parts.group(2)))
                        .add("cluster", parts.group(3))
                        .add("site", site));
            }
        }
        return mappings;
    }

    /** Imports a list of blocks, or a single one. Returns null if the topology cannot express one of them. */
    private static @Nullable List<YamlMap> importEach(Object value, Function<ConfBlock, @Nullable YamlMap> importer) {
        List<?> items = value instanceof List<?> list ? list : List.of(value);
        var result = new ArrayList<YamlMap>();
        for (Object item : items) {
            YamlMap imported = item instanceof ConfBlock block ? importer.apply(block) : null;
            if (imported == null) {
                return null;
            }
            result.add(imported);
        }
        return result;
    }

    /** Returns null if the topology cannot express the permissions, such as {@code allow_responses} with limits. */
    private static @Nullable YamlMap importPermissions(Object value) {
        if (!(value instanceof ConfBlock conf)
                || !PERMISSION_KEYS.containsAll(conf.keySet())
                || !Boolean.TRUE.equals(conf.getOrDefault("allow_responses", true))) {
            return null;
        }
        return new YamlMap()
                .add("publish", importAllowDeny(conf.block("publish")))
                .add("subscribe", importAllowDeny(conf.block("subscribe")))
                .add("allow_responses", conf.get("allow_responses"));
    }

    private static YamlMap importAllowDeny(ConfBlock conf) {
        return new YamlMap().add("allow", conf.get("allow")).add("deny", conf.get("deny"));
    }

    private static @Nullable YamlMap importExport(ConfBlock conf) {
        var export = new YamlMap()
                .add("stream", conf.text("stream"))
                .add("service", conf.text("service"))
                .add("accounts", conf.get("accounts"));
        return export.keySet().containsAll(conf.keySet()) ? export : null;
    }

    private static @Nullable YamlMap importImport(ConfBlock conf) {
        String kind = conf.containsKey("stream") ? "stream" : "service";
        ConfBlock source = conf.block(kind);
        var imported = new YamlMap()
                .add(kind, source.text("subject"))
                .add("account", source.text("account"))
                .add("to", conf.text("to"));
        boolean hasOnlySubjectAndAccount = source.size() <= 2;
        return hasOnlySubjectAndAccount && imported.keySet().containsAll(conf.keySet()) ? imported : null;
    }
}
