package io.stretchc.application.session;

import io.stretchc.compiler.resolve.ResolvedTopology;
import io.stretchc.driver.Hosts;
import io.stretchc.language.topology.Lifecycle;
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

    ClusterConnectionSettings addTo(ClusterConnectionSettings credentials, ResolvedTopology topology) {
        var variablesByUser = new HashMap<String, String>();
        topology.backbone().access().accounts().stream()
                .flatMap(account -> account.users().stream())
                .filter(user -> user.passwordVariable() != null)
                .forEach(user -> variablesByUser.put(user.id(), user.passwordVariable()));
        return credentials.map(settings -> addTo(settings, variablesByUser, topology));
    }

    /** A password that the operator has given in another way is not that of a rotation. */
    private ConnectionSettings addTo(
            ConnectionSettings settings, Map<String, String> variablesByUser, ResolvedTopology topology) {
        if (settings.credentials() instanceof Credentials.UserPassword login) {
            String variable = variablesByUser.get(login.user());
            if (variable != null && login.password().equals(environment.get(variable))) {
                return settings.with(new Credentials.UserPassword(
                        login.user(), login.password(), new VariableRotation(variable, topology)));
            }
        }
        return settings;
    }

    private final class VariableRotation implements Credentials.Rotation {
        private final String variable;

        private final ResolvedTopology topology;

        VariableRotation(String variable, ResolvedTopology topology) {
            this.topology = topology;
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
            if (topology.source().lifecycle().kind() == Lifecycle.Kind.SSH) {
                boolean isMirrored =
                        topology.isMirrored() || topology.backbone().isMirroredSite();
                String previous =
                        isMirrored ? Messages.format("set `%s` to the old one, and ", variable + PREVIOUS_SUFFIX) : "";
                return Messages.format(
                        "Check the value of `%s`. If it is a new password, %sapply `stretchc plan`, which gives it to the servers.",
                        variable, previous);
            }
            return Messages.format("""
                    Check the value of `%s`. To rotate the password, also set `%s` to the old one, give the new one
                    to the servers' environment, and apply `stretchc plan --restart`.""", variable, variable + PREVIOUS_SUFFIX);
        }
    }
}
