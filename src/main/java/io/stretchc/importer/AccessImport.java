package io.stretchc.importer;

import static io.stretchc.importer.CommonSettings.child;
import static io.stretchc.importer.CommonSettings.settings;
import static io.stretchc.importer.ServerImport.put;
import static io.stretchc.importer.ServerImport.putSome;

import io.stretchc.compiler.conf.ConfBlock;
import java.util.ArrayList;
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
 * Turns accounts and users into those of the topology. Passwords become references; hashes stay, as the topology takes them.
 *
 * @param cluster the name of the cluster, for contexts of the CLI
 * @param sites the configuration of a server of each site
 */
record AccessImport(SecretNames secrets, FreeSettings free, String cluster, Map<String, ConfBlock> sites) {
    private static final Pattern HASH = Pattern.compile("\\$2[aby]\\$[0-9]{2}\\$[./A-Za-z0-9]{53}");
    private static final Pattern DESTINATION = Pattern.compile("(.+?)(?: (\\d{1,3})%)?(?: in (.+))?");
    private static final List<String> LIMITS = List.of("max_memory", "max_file", "max_streams", "max_consumers");
    private static final Set<String> USER = Set.of("user", "nkey", "password", "include");
    private static final Set<String> PERMISSIONS = Set.of("publish", "subscribe", "allow_responses");

    /** Settings of the global account, which stand outside the accounts. */
    static final Set<String> GLOBAL = Set.of("authorization", "mappings");

    List<Object> accounts(ConfBlock conf) {
        String system = Objects.requireNonNullElse(conf.text("system_account"), "$SYS");
        ConfBlock there = conf.block("accounts");
        var accounts = new ArrayList<Object>();
        there.keySet().forEach(name -> accounts.add(account(name, name.equals(system), there.block(name))));
        if (there.keySet().stream().allMatch(system::equals)
                || conf.keySet().stream().anyMatch(GLOBAL::contains)) {
            accounts.add(global(conf));
        }
        return accounts;
    }

    /** The account of clients that are in no other one. */
    private Map<String, Object> global(ConfBlock conf) {
        ConfBlock authorization = conf.block("authorization");
        ConfBlock settings = authorization.with("jetstream", "enabled");
        Object token = settings.remove("token");
        Map<String, Object> account = account("$G", false, settings);
        if (token != null) {
            account.put("users", List.of(settings("password", secret(authorization, "token", "authorization"))));
        }
        return account;
    }

    /** A reference to a secret, or its hash. */
    private Object secret(ConfBlock block, String name, String owner) {
        String text = String.valueOf(block.get(name));
        return HASH.matcher(text).matches() ? settings("bcrypt", text) : secrets.password(block, name, owner);
    }

    private Map<String, Object> account(String name, boolean system, ConfBlock conf) {
        var extra = new LinkedHashMap<String, Object>();
        var limits = new LinkedHashMap<String, Object>();
        if (!system && !conf.containsKey("jetstream")) {
            limits.put("enabled", false);
        }
        conf.block("jetstream").forEach((limit, value) -> {
            if (!LIMITS.contains(limit)) {
                child(extra, "jetstream").put(limit, value);
            } else if (value instanceof Long count && count >= 0) {
                limits.put(limit, limit.endsWith("s") ? (Object) count : ServerImport.size(count, limit));
            }
        });
        Map<String, Object> out = settings("name", name, "system", system ? true : null, "jetstream", limits);
        conf.forEach((setting, value) -> {
            Object said = switch (setting) {
                case "default_permissions" -> permissions(value);
                case "users" -> users(value, name);
                case "exports" -> blocks(value, AccessImport::export);
                case "imports" -> blocks(value, AccessImport::imported);
                default -> null;
            };
            if (said != null) {
                out.put(setting, said);
            } else if (!setting.equals("jetstream") && !setting.equals("mappings")) {
                put(extra, setting, free.setting(conf, setting, name));
            }
        });
        out.putAll(settings("mappings", mappings(name), "extra", extra));
        return out;
    }

    /** The users; the first with a password who may do everything gets a context of the {@code nats} CLI. */
    private @Nullable List<Map<String, Object>> users(Object value, String account) {
        List<Map<String, Object>> users = blocks(value, this::user);
        for (Map<String, Object> user : users == null ? List.<Map<String, Object>>of() : users) {
            if (user.containsKey("user")
                    && user.get("password") instanceof Map<?, ?> password
                    && !user.containsKey("permissions")) {
                String name = (cluster + "-" + account).toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9]+", "-");
                String variable = SecretNames.variable(String.valueOf(user.get("user")), "password");
                Map<String, Object> context = settings("name", name.replaceAll("^-|-$", ""));
                put(context, "password_env", password.containsKey("env") ? null : variable);
                user.put("context", context);
                break;
            }
        }
        return users;
    }

    /** The mappings of an account. Those of a subject that not all sites map alike say in which site they apply. */
    private List<Object> mappings(String account) {
        var bySubject = new TreeMap<String, Map<String, Object>>();
        sites.forEach((site, conf) -> {
            ConfBlock owner =
                    account.equals("$G") ? conf : conf.block("accounts").block(account);
            owner.block("mappings")
                    .forEach((subject, to) -> child(bySubject, subject).put(site, to));
        });
        var out = new ArrayList<Object>();
        bySubject.forEach((subject, there) -> {
            boolean alike =
                    there.size() == sites.size() && Set.copyOf(there.values()).size() == 1;
            there.entrySet().stream()
                    .limit(alike ? 1 : there.size())
                    .forEach(e -> out.addAll(mappings(subject, e.getValue(), alike ? null : e.getKey())));
        });
        return out;
    }

    /** Mappings of a subject; each destination has the form of {@link io.stretchc.compiler.conf.ConfMeaning}. */
    private static List<Object> mappings(String subject, Object destinations, @Nullable String site) {
        var out = new ArrayList<Object>();
        for (Object destination : (List<?>) destinations) {
            Matcher to = DESTINATION.matcher(destination.toString());
            if (to.matches()) {
                Long weight = to.group(2) == null ? null : Long.valueOf(to.group(2));
                out.add(settings(
                        "subject", subject, "to", to.group(1), "weight", weight, "cluster", to.group(3), "site", site));
            }
        }
        return out;
    }

    /** The items of a list; null if the topology has no keys for all that one of them says. */
    private static @Nullable List<Map<String, Object>> blocks(
            Object items, Function<ConfBlock, @Nullable Map<String, Object>> reader) {
        var out = new ArrayList<Map<String, Object>>();
        for (Object item : items instanceof List<?> list ? list : List.of(items)) {
            Map<String, Object> read = item instanceof ConfBlock block ? reader.apply(block) : null;
            if (read == null) {
                return null;
            }
            out.add(read);
        }
        return out;
    }

    private Map<String, Object> user(ConfBlock user) {
        String name = String.valueOf(user.get("user"));
        String file = user.containsKey("nkey") ? null : user.text("include");
        Map<String, Object> out = settings(
                "user", user.containsKey("user") ? name : null,
                "nkey", user.text("nkey"),
                "password",
                        user.containsKey("password")
                                ? secret(user, "password", name)
                                : file == null ? null : settings("file", file));
        var extra = new LinkedHashMap<String, Object>();
        user.forEach((setting, value) -> {
            Object permissions = setting.equals("permissions") ? permissions(value) : null;
            if (permissions != null) {
                out.put(setting, permissions);
            } else if (!USER.contains(setting)) {
                put(extra, setting, free.setting(user, setting, name));
            }
        });
        putSome(out, "extra", extra);
        return out;
    }

    /** Permissions; null if the topology has no keys for all of them. */
    private static @Nullable Object permissions(Object value) {
        return value instanceof ConfBlock conf
                        && PERMISSIONS.containsAll(conf.keySet())
                        && Boolean.TRUE.equals(conf.getOrDefault("allow_responses", true))
                ? settings(
                        "publish", subjects(conf.block("publish")),
                        "subscribe", subjects(conf.block("subscribe")),
                        "allow_responses", conf.get("allow_responses"))
                : null;
    }

    private static Map<String, Object> subjects(ConfBlock conf) {
        return settings("allow", conf.get("allow"), "deny", conf.get("deny"));
    }

    private static @Nullable Map<String, Object> export(ConfBlock conf) {
        Map<String, Object> out = settings(
                "stream", conf.text("stream"), "service", conf.text("service"), "accounts", conf.get("accounts"));
        return out.keySet().containsAll(conf.keySet()) ? out : null;
    }

    private static @Nullable Map<String, Object> imported(ConfBlock conf) {
        String kind = conf.containsKey("stream") ? "stream" : "service";
        ConfBlock from = conf.block(kind);
        Map<String, Object> out =
                settings(kind, from.text("subject"), "account", from.text("account"), "to", conf.text("to"));
        return from.size() < 3 && out.keySet().containsAll(conf.keySet()) ? out : null;
    }
}
