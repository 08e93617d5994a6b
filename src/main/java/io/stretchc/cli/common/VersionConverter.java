package io.stretchc.cli.common;

import io.stretchc.language.topology.ServerVersion;
import io.stretchc.platform.text.Messages;
import io.stretchc.release.KnownVersions;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/** Parses a nats-server version on the command line. */
public final class VersionConverter implements ITypeConverter<ServerVersion> {
    @Override
    public ServerVersion convert(String value) {
        ServerVersion version = ServerVersion.parse(value)
                .orElseThrow(
                        () -> new TypeConversionException(Messages.quote(value) + " is not a version such as 2.12.15"));
        if (KnownVersions.wasSkipped(version)) {
            throw new TypeConversionException(describeSkipped(version));
        }
        return version;
    }

    /** Describes a version number that was never released, and names its neighbours. */
    public static String describeSkipped(ServerVersion version) {
        return "nats-server " + version + " was never released; the nearest versions are "
                + Messages.quoteAll(KnownVersions.neighboursOf(version));
    }
}
