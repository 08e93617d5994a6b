package io.stretchc.importer;

import io.stretchc.compiler.conf.ConfBlock;
import org.jspecify.annotations.Nullable;

/**
 * A stream of a running cluster.
 *
 * @param settings its configuration, as the JetStream API reports it
 * @param leader the name of its leader; null if it has none
 */
public record StreamConf(
        String account, ConfBlock settings, @Nullable String leader) {}
