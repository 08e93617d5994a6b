package io.stretchc.recovery.steps;

import static io.stretchc.recovery.steps.Trait.RETAGS;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonTypeName;
import io.stretchc.language.topology.ServerName;
import io.stretchc.platform.json.Key;
import java.util.List;

/**
 * Gives a server these tags and no others: its configuration is changed in one line and reloaded. Tags are used for
 * placement at once, and no stream moves because of them (2.10.27, 2.11.17, 2.15.1).
 *
 * @param tags all tags that it has afterwards
 */
@JsonTypeName("retag_server")
@Traits(RETAGS)
@Said("Give the server {server} the tags {tags}, by a reload")
public record RetagServer(
        @JsonProperty("server") ServerName server,
        @JsonProperty("tags") @Key(mayBeEmpty = true) List<String> tags) implements Action.OnServer {}
