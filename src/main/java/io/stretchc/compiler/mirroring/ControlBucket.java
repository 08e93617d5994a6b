package io.stretchc.compiler.mirroring;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.stretchc.language.jetstream.DeclaredSettings;
import io.stretchc.language.jetstream.ImpliedSettings;
import io.stretchc.language.topology.AccountName;
import io.stretchc.language.topology.Presence;
import io.stretchc.language.topology.SiteName;
import io.stretchc.language.topology.StreamName;
import io.stretchc.language.topology.StreamSpec;
import java.util.List;
import java.util.Map;

/**
 * The key-value bucket that stretchc keeps in each site, in every account with declared streams. It is not mirrored. Its
 * metadata has the {@link SiteRoles}, and its keys are records: when the consumer positions were last saved in this site,
 * where each stream was promoted, and which settings of the primary's streams the topology does not declare.
 */
public final class ControlBucket {
    public static final long MAX_BYTES = 4L << 20;
    private static final int REPLICAS = 3;

    private ControlBucket() {}

    /** Returns the name of the bucket's stream. */
    public static String streamName(SiteName site) {
        return "KV_" + bucketName(site);
    }

    /** Returns the subject of the key that describes the last checkpoint. */
    public static String checkpointSubject(SiteName site) {
        return subjectOf(site, "checkpoint");
    }

    /** Returns the subject of a key, which may have wildcards. */
    public static String subjectOf(SiteName site, String key) {
        return "$KV." + bucketName(site) + "." + key;
    }

    private static String bucketName(SiteName site) {
        return "stretchc_" + site;
    }

    static StreamSpec declare(AccountName account, SiteName site, int voters, SiteRoles roles) {
        var name = new StreamName(streamName(site));
        ObjectNode settings = ImpliedSettings.ofKeyValueBucket()
                .put("description", "The roles of the mirrored sites. Managed by stretchc.")
                .put("max_bytes", MAX_BYTES);
        name.bucketSubjects().forEach(settings.putArray("subjects")::add);
        roles.toMetadata().forEach(settings.putObject("metadata")::put);
        return new StreamSpec(
                name,
                account,
                Presence.PRESENT,
                countReplicas(voters),
                null,
                new StreamSpec.Config(new DeclaredSettings(settings, Map.of())),
                List.of(),
                /* isMirrored= */ false,
                /* renamedFrom= */ null);
    }

    /** Returns the number of replicas of stretchc's own streams in a cluster with so many voters. */
    static int countReplicas(int voters) {
        return voters < REPLICAS ? 1 : REPLICAS;
    }
}
