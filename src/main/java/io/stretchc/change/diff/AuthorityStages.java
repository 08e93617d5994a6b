package io.stretchc.change.diff;

import io.stretchc.change.diff.IntermediateStages.ImpossibleException;
import io.stretchc.change.diff.ServerChange.ClassifiedChange;
import io.stretchc.compiler.compile.SettingChange;
import io.stretchc.compiler.resolve.ClusterModel;
import io.stretchc.compiler.resolve.IntermediateConfiguration.RouteTls;
import io.stretchc.compiler.resolve.ResolvedTopology;
import io.stretchc.language.topology.TlsBlock;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Derives the stages for a new CA with new certificates: servers trust both CAs, first with the previous certificates and then
 * with the new ones.
 *
 * @param kind {@code cluster} for the routes, or {@code gateway}
 * @param previous the topology that the servers ran before the first stage; null if it is unknown
 */
record AuthorityStages(
        String kind, ClusterModel cluster, @Nullable ResolvedTopology previous) {
    /** Returns the files of the next stage; empty if the declared ones can follow. */
    Optional<RouteTls> findNext(List<ServerChange> changes) throws ImpossibleException {
        List<ServerChange> withOldCertificates =
                changes.stream().filter(change -> findNewCa(change).isPresent()).toList();
        if (withOldCertificates.isEmpty()) {
            return Optional.empty();
        }
        TlsBlock declared = cluster.tls().forKind(kind);
        String bundle = declared == null ? null : declared.caBundleFile();
        if (declared == null || bundle == null) {
            throw new ImpossibleException(
                    "it needs a file with both CAs; set `tls." + kind + ".ca_bundle_file` to its path on the servers");
        }
        checkCanBeStored(declared);
        boolean trustBoth = withOldCertificates.stream()
                .allMatch(change -> findNewCa(change)
                        .orElseThrow()
                        .before()
                        .equals(cluster.server(change.name()).orElseThrow().expandPlaceholders(bundle)));
        return Optional.of(RouteTls.of(trustBoth ? declared : findPrevious(), bundle));
    }

    private Optional<SettingChange> findNewCa(ServerChange change) {
        String newCa = kind + ".tls.ca_file" + ChangedKeys.WITH_CERTIFICATE;
        return change.settings().stream()
                .filter(setting ->
                        setting.keys().stream().anyMatch(key -> key.key().equals(newCa)))
                .map(ClassifiedChange::change)
                .findFirst();
    }

    TlsBlock findPrevious() throws ImpossibleException {
        TlsBlock tls = previous == null ? null : previous.backbone().tls().forKind(kind);
        if (tls == null) {
            throw new ImpossibleException(
                    "the previous certificates are unknown; pass the previous topology with `--from OLD`");
        }
        checkCanBeStored(tls);
        return tls;
    }

    private void checkCanBeStored(TlsBlock tls) throws ImpossibleException {
        if (tls.certificates().size() > 1 || !tls.extra().entries().isEmpty()) {
            throw new ImpossibleException("`tls." + kind + "` has several certificates or `extra` settings");
        }
    }
}
