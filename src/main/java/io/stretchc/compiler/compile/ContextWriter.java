package io.stretchc.compiler.compile;

import io.stretchc.compiler.resolve.ClusterModel;
import io.stretchc.language.topology.AccountSpec;
import io.stretchc.language.topology.ContextSpec;
import io.stretchc.language.topology.TlsBlock;
import io.stretchc.language.topology.UserSpec;
import io.stretchc.platform.json.JsonResult;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Writes contexts of the {@code nats} CLI: the addresses of the cluster and the identity of a user, without any secret.
 */
public final class ContextWriter {
    private ContextWriter() {}

    static List<ConfigFile> contexts(ClusterModel cluster) {
        var files = new ArrayList<ConfigFile>();
        for (AccountSpec account : cluster.access().accounts()) {
            for (UserSpec user : account.users()) {
                ContextSpec context = user.context();
                if (context != null) {
                    files.add(new ConfigFile(
                            cluster.directory() + "/contexts/" + context.name() + ".json",
                            toJson(cluster, account, user, context)));
                }
            }
        }
        return files;
    }

    /** Returns the context of a user as JSON. */
    public static String toJson(ClusterModel cluster, AccountSpec account, UserSpec user, ContextSpec context) {
        var settings = new LinkedHashMap<String, @Nullable Object>();
        settings.put("description", "Account " + account.name() + " of cluster " + cluster.name());
        settings.put("url", String.join(",", cluster.clientUrls()));
        settings.put("user", user.user());
        String variable = user.passwordVariable();
        // The CLI resolves this reference when it connects, so the file contains no secret.
        settings.put(user.isToken() ? "token" : "password", variable == null ? null : "env://" + variable);
        settings.put("nkey", context.nkeyFile());
        settings.put("creds", context.credsFile());
        settings.put("ca", context.tlsCa());
        settings.put("cert", context.tlsCert());
        settings.put("key", context.tlsKey());
        TlsBlock tls = cluster.tls().forKind("client");
        if (tls != null && tls.handshakeFirst()) {
            settings.put("tls_first", true);
        }
        settings.values().removeIf(Objects::isNull);
        return JsonResult.lines(settings);
    }
}
