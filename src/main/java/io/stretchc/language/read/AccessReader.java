package io.stretchc.language.read;

import io.stretchc.language.topology.Access;
import io.stretchc.language.topology.AccountName;
import io.stretchc.language.topology.AccountSpec;
import io.stretchc.language.topology.AllowDeny;
import io.stretchc.language.topology.ContextSpec;
import io.stretchc.language.topology.Password;
import io.stretchc.language.topology.Permissions;
import io.stretchc.language.topology.SiteName;
import io.stretchc.language.topology.UserSpec;
import org.jspecify.annotations.Nullable;

/** Reads the accounts, users, hubs and operator of a cluster. */
final class AccessReader {
    private static final int DEFAULT_MAPPING_WEIGHT = 100;

    private AccessReader() {}

    /** Reads the access keys at the top level of the topology, or of a leaf cluster. */
    static Access read(Fields fields) {
        return new Access(
                fields.getObjects("accounts", AccessReader::readAccount),
                fields.getObjects("hubs", AccessReader::readHub),
                fields.getObject("operator", AccessReader::readOperator),
                fields.getString("no_auth_user"));
    }

    private static Access.Hub readHub(Fields fields) {
        return new Access.Hub(
                new AccountName(fields.getRequiredString("account")),
                fields.getStrings("urls"),
                fields.getString("creds_file"));
    }

    private static Access.Operator readOperator(Fields fields) {
        return new Access.Operator(fields.getString("include"), SettingReader.readExtra(fields));
    }

    private static AccountSpec readAccount(Fields fields) {
        return new AccountSpec(
                new AccountName(fields.getRequiredString("name")),
                fields.isTrue("system"),
                readJetStreamLimits(fields.child("jetstream")),
                fields.getObjects("users", AccessReader::readUser),
                fields.getObject("default_permissions", AccessReader::readPermissions),
                fields.getObjects("exports", AccessReader::readExport),
                fields.getObjects("imports", AccessReader::readImport),
                fields.getObjects("mappings", AccessReader::readMapping),
                SettingReader.readExtra(fields),
                fields.isTrue("mirroring"));
    }

    private static AccountSpec.JetStreamLimits readJetStreamLimits(Fields fields) {
        return new AccountSpec.JetStreamLimits(
                fields.isNotFalse("enabled"),
                fields.getBytes("max_memory"),
                fields.getBytes("max_file"),
                fields.getInteger("max_streams"),
                fields.getInteger("max_consumers"));
    }

    private static AccountSpec.Export readExport(Fields fields) {
        return new AccountSpec.Export(
                fields.getString("stream"), fields.getString("service"), fields.getStrings("accounts"));
    }

    private static AccountSpec.Import readImport(Fields fields) {
        return new AccountSpec.Import(
                fields.getString("stream"),
                fields.getString("service"),
                fields.getRequiredString("account"),
                fields.getString("to", ""));
    }

    private static AccountSpec.Mapping readMapping(Fields fields) {
        return new AccountSpec.Mapping(
                fields.getRequiredString("subject"),
                fields.getRequiredString("to"),
                fields.getInteger("weight", DEFAULT_MAPPING_WEIGHT),
                fields.getString("cluster"),
                fields.getName("site", SiteName::new));
    }

    private static UserSpec readUser(Fields fields) {
        return new UserSpec(
                fields.getString("user"),
                readPassword(fields.child("password")),
                fields.getString("nkey"),
                fields.getObject("permissions", AccessReader::readPermissions),
                fields.getObject("context", AccessReader::readContext),
                SettingReader.readExtra(fields));
    }

    private static @Nullable Password readPassword(Fields fields) {
        String variable = fields.getString("env");
        if (variable != null) {
            return new Password.Environment(variable);
        }
        String file = fields.getString("file");
        if (file != null) {
            return new Password.IncludedFile(file);
        }
        String hash = fields.getString("bcrypt");
        return hash == null ? null : new Password.Bcrypt(hash);
    }

    private static Permissions readPermissions(Fields fields) {
        return new Permissions(
                readAllowDeny(fields.child("publish")),
                readAllowDeny(fields.child("subscribe")),
                fields.isTrue("allow_responses"));
    }

    private static AllowDeny readAllowDeny(Fields fields) {
        return new AllowDeny(fields.getStrings("allow"), fields.getStrings("deny"));
    }

    private static ContextSpec readContext(Fields fields) {
        return new ContextSpec(
                fields.getRequiredString("name"),
                fields.getString("password_env"),
                fields.getString("nkey_file"),
                fields.getString("creds_file"),
                fields.getString("tls_ca"),
                fields.getString("tls_cert"),
                fields.getString("tls_key"));
    }
}
