package io.stretchc.driver;

import io.stretchc.compiler.conf.VariableText;
import io.stretchc.compiler.resolve.ClusterModel;
import io.stretchc.compiler.resolve.LinkCredentials;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Derives the environment variables from which servers read the URLs of the link to the other mirrored site. */
public final class LinkVariables {
    private LinkVariables() {}

    /**
     * Returns the variables with their values. One that is set already is left out, and so are all if the password is not
     * set. The values are secret.
     */
    public static SortedMap<String, String> derive(ClusterModel cluster, Map<String, String> environment) {
        var variables = new TreeMap<String, String>();
        for (ClusterModel.LeafRemote remote : cluster.remotes()) {
            LinkCredentials link = remote.link();
            if (link != null && !environment.containsKey(link.urlsVariable())) {
                Optional.ofNullable(environment.get(link.password().variable()))
                        .map(VariableText::of)
                        .ifPresent(password ->
                                variables.put(link.urlsVariable(), link.urls(remote.addresses(), password)));
            }
        }
        return variables;
    }

    /** Returns the variables that the servers of a cluster need: those that are set, and those that can be derived. */
    static SortedMap<String, String> select(ClusterModel cluster, Map<String, String> environment) {
        SortedMap<String, String> variables = derive(cluster, environment);
        cluster.remotes().stream()
                .flatMap(remote -> Stream.ofNullable(remote.link()))
                .map(LinkCredentials::urlsVariable)
                .filter(environment::containsKey)
                .forEach(variable -> variables.put(variable, environment.get(variable)));
        return variables;
    }
}
