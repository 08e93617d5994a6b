package io.stretchc.real;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;

/** An operator who uses the ssh driver. */
final class SshOperator extends Operator {
    private final SystemdHosts hosts;
    private final Certificates authority;

    /** Creates the topology with {@code init}, fills in the hosts, and issues their certificates. */
    SshOperator(SystemdHosts hosts, Path home, List<String> sites, int serversPerSite, String version)
            throws IOException, InterruptedException {
        super(home);
        this.hosts = hosts;
        Binaries.of(version);
        CommandRun init = CommandRun.run(
                environment,
                "init",
                home.resolve(TOPOLOGY).toString(),
                "--lifecycle",
                "ssh",
                "--sites",
                String.join(",", sites),
                "--servers",
                String.valueOf(serversPerSite),
                "--server-version",
                version);
        assertThat(init.code()).as("%s", init).isZero();
        authority = createAuthority(home);
        for (int index = 0; index < sites.size() * serversPerSite; index++) {
            String host = "h" + (index + 1);
            edit(sites.get(index / serversPerSite) + "-" + (index % serversPerSite + 1) + ".example.com", host);
            issueCertificate(host, host, 90);
        }
    }

    /** Takes a topology, whose hosts have no certificates yet. */
    SshOperator(SystemdHosts hosts, Path home, String topology) throws IOException, InterruptedException {
        super(home);
        this.hosts = hosts;
        authority = createAuthority(home);
        Files.writeString(file(TOPOLOGY), topology);
    }

    private static Certificates createAuthority(Path home) throws IOException, InterruptedException {
        Certificates created = Certificates.createAuthority(home.resolve("authority"));
        Files.copy(
                created.directory().resolve("ca.crt"),
                Files.createDirectories(home.resolve("secrets")).resolve("ca.crt"));
        return created;
    }

    @Override
    List<String> onOperatorMachine(List<String> command) {
        return hosts.onOperatorMachine(command);
    }

    void issueCertificate(String host, String subjectName, int days) throws IOException, InterruptedException {
        issueCertificate("server", host, subjectName, days);
    }

    void issueCertificate(String fileName, String host, String subjectName, int days)
            throws IOException, InterruptedException {
        authority.issue(host, "DNS:" + subjectName, days);
        Path directory = Files.createDirectories(file("secrets").resolve(host));
        for (String extension : List.of(".crt", ".key")) {
            Files.copy(
                    authority.directory().resolve(host + extension),
                    directory.resolve(fileName + extension),
                    StandardCopyOption.REPLACE_EXISTING);
        }
    }
}
