package io.stretchc.real;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;

/** The port on which a server of a test accepts routes, as the operator's machine reaches it. It must not use TLS. */
record RoutePort(Operator operator, String host, int port) {
    private static final String LOGIN = """
            exec 3<>"/dev/tcp/$0/$1"
            printf 'CONNECT {"name":"test","cluster":"%s","user":"%s","pass":"%s"}\\r\\nPING\\r\\n' "$2" "$3" "$4" >&3
            timeout 20 grep -a -m 1 -E '^(PONG|-ERR)' <&3""";

    /** Asserts that a user can connect with one password, but neither with another nor without credentials. */
    void assertRequires(String cluster, String user, String password, String rejected) {
        assertThat(logIn(cluster, user, password)).contains("PONG");
        assertThat(logIn(cluster, user, rejected)).contains("Authorization Violation");
        assertThat(logIn(cluster, "", "")).contains("Authorization Violation");
    }

    boolean accepts(String cluster, String user, String password) {
        return logIn(cluster, user, password).contains("PONG");
    }

    private String logIn(String cluster, String user, String password) {
        return operator.runProgram(List.of("bash", "-c", LOGIN, host, String.valueOf(port), cluster, user, password))
                .out();
    }
}
