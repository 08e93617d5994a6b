package io.stretchc.change.diff;

import io.stretchc.change.diff.Warning.Kind;
import io.stretchc.compiler.resolve.RouteAuthorization;
import io.stretchc.platform.text.Messages;
import java.util.List;

/** A file or variable that the operator must provide before the change. */
public sealed interface FileWarning extends Warning {
    @Override
    default Kind kind() {
        return Kind.FILES;
    }

    /** The new topology includes files with secrets that the former one does not. */
    record NewSecretFiles(List<String> files) implements FileWarning {
        @Override
        public String text() {
            return Messages.format("""
                    Servers will fail to reload or start without these new secret files: %s. Copy them next to
                    `accounts.conf` on each host first.""", files);
        }
    }

    /** The compiled configurations read files that the running ones do not. */
    record NewReferencedFiles(List<String> files) implements FileWarning {
        @Override
        public String text() {
            return Messages.format("""
                    Servers will fail to reload or start without these files, which only the compiled configurations
                    use: %s. Copy them to each host first.""", files);
        }
    }

    /** Gateway addresses change, and servers read them from variables that the operator must update. */
    record GatewayVariablesOutdated(List<String> variables) implements FileWarning {
        @Override
        public String text() {
            return Messages.format("""
                    The gateway addresses change. Servers read them from %s, so update [it|them] on every host that
                    you manage yourself. Each compiled configuration shows the new lists in comments; fill in the
                    gateway credentials.""", variables);
        }
    }

    /** The routes change, and servers read them from a variable that the operator must update. */
    record RoutesVariableOutdated(String variable) implements FileWarning {
        @Override
        public String text() {
            return RouteAuthorization.describeVariableUpdate(variable);
        }
    }
}
