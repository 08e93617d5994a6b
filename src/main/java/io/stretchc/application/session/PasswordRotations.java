package io.stretchc.application.session;

import io.stretchc.compiler.resolve.ClusterModel;
import io.stretchc.driver.Hosts;
import io.stretchc.nats.ClusterConnectionSettings;
import io.stretchc.nats.ConnectionSettings;
import io.stretchc.nats.Credentials;
import io.stretchc.platform.text.Messages;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Lets a command connect while the password of one of the topology's users is rotated. nats-server has one password for
 * each user, so the servers that the plan has not reached yet accept only the old one. That comes from the variable
 * {@code NAME_PREVIOUS}, or from the running servers if the command inspects their hosts.
 */
public final class PasswordRotations {
    private static final String PREVIOUS_SUFFIX = "_PREVIOUS";

    private final Map<String, String> environment;
    private volatile @Nullable Hosts hosts;

    PasswordRotations(Map<String, String> environment) {
        this.environment = environment;
    }

    /** Sets the hosts to ask; null once they are closed. */
    void useHosts(@Nullable Hosts inspected) {
        hosts = inspected;
    }

    ClusterConnectionSettings addTo(ClusterConnectionSettings credentials, ClusterModel cluster) {
        var variablesByUser = new HashMap<String, String>();
        cluster.access().accounts().stream()
                .flatMap(account -> account.users().stream())
                .filter(user -> user.passwordVariable() != null)
                .forEach(user -> variablesByUser.put(user.id(), user.passwordVariable()));
        return credentials.map(settings -> addTo(settings, variablesByUser));
    }

    /** A password that the operator has given in another way is not that of a rotation. */
    private ConnectionSettings addTo(ConnectionSettings settings, Map<String, String> variablesByUser) {
        if (settings.credentials() instanceof Credentials.UserPassword login) {
            String variable = variablesByUser.get(login.user());
            if (variable != null && login.password().equals(environment.get(variable))) {
                return settings.with(
                        new Credentials.UserPassword(login.user(), login.password(), new VariableRotation(variable)));
            }
        }
        return settings;
    }

    private final class VariableRotation implements Credentials.Rotation {
        private final String variable;

        VariableRotation(String variable) {
            this.variable = variable;
        }

        @Override
        public List<String> findFormerPasswords() {
            String given = environment.getOrDefault(variable + PREVIOUS_SUFFIX, "");
            Hosts inspected = hosts;
            if (!given.isEmpty()) {
                return List.of(given);
            }
            return inspected == null ? List.of() : inspected.findInstalledValues(variable);
        }

        @Override
        public String describeProcedure() {
            return Messages.format("""
                    Check the value of `%s`. To rotate the password, also set `%s` to the old one, give the new one
                    to the servers' environment, and apply `stretchc plan --restart`.""", variable, variable + PREVIOUS_SUFFIX);
        }
    }
}
