package io.stretchc.change.diff;

import io.stretchc.compiler.compile.SettingChange;
import io.stretchc.compiler.conf.ConfBlock;
import java.util.List;
import java.util.stream.Stream;

/**
 * Finds the rows of the {@link ReloadTable} for a change. What a reload does to an account also depends on the imports
 * around it, and on whether its clients are behind a leaf node.
 *
 * @param before the normalized accounts before the change; a server's report has only their names
 * @param after the normalized accounts after the change
 * @param isClustered whether several servers reload one after another
 */
public record ReloadRows(ConfBlock before, ConfBlock after, boolean isClustered) {
    /** A server does not subscribe to the service imports of an account that a reload creates. */
    public static final String NEW_SERVICE_IMPORTER = "accounts.*[imports_services]";

    /** The importer's subscriptions reach servers that do not know the new account yet, and these discard them. */
    public static final String NEW_STREAM_EXPORTER = "accounts.*[streams_to_existing_account]";

    /** The prefix of the rows for a leaf node that stays connected during the reload. */
    public static final String LEAF = "leaf:";

    private static final String ACCOUNTS = "accounts.";
    private static final String IMPORTS = ".imports";
    private static final String STREAM = "stream";

    /** Returns the setting under which the table lists a change. */
    public String settingOf(SettingChange change) {
        if (!change.kind().equals("accounts.*") || change.how() != SettingChange.How.ADDED) {
            return change.kind();
        }
        String account = change.name().substring(ACCOUNTS.length());
        if (isClustered
                && streamImportsOfLastingAccounts()
                        .anyMatch(entry -> account.equals(entry.block(STREAM).text("account")))) {
            return NEW_STREAM_EXPORTER;
        }
        return imports(after, account, "service").isEmpty() ? change.kind() : NEW_SERVICE_IMPORTER;
    }

    /** Returns the setting under which the table lists the effect of a change on connected leaf nodes. */
    public String leafSettingOf(SettingChange change) {
        if (change.isOfPermissions()) {
            return LEAF + "permissions";
        }
        if (!change.kind().equals("accounts.*.imports")) {
            return LEAF + change.kind();
        }
        String account =
                change.name().substring(ACCOUNTS.length(), change.name().length() - IMPORTS.length());
        boolean keepsStreams = imports(before, account, STREAM).equals(imports(after, account, STREAM));
        return LEAF + change.kind() + (keepsStreams ? "[services]" : "[streams]");
    }

    /** Returns whether subscriptions to imported streams may cross routes during the reload. */
    public boolean hasRoutedStreamImports() {
        return isClustered && streamImportsOfLastingAccounts().findAny().isPresent();
    }

    private Stream<ConfBlock> streamImportsOfLastingAccounts() {
        return before.keySet().stream().flatMap(account -> imports(after, account, STREAM).stream());
    }

    private static List<ConfBlock> imports(ConfBlock accounts, String account, String type) {
        return accounts.block(account).list("imports").stream()
                .filter(ConfBlock.class::isInstance)
                .map(ConfBlock.class::cast)
                .filter(entry -> entry.containsKey(type))
                .toList();
    }
}
