package io.stretchc.importer;

import io.stretchc.compiler.conf.ConfBlock;
import org.jspecify.annotations.Nullable;

/**
 * A stream of a running cluster.
 *
 * @param settings its configuration as the API of JetStream reports it
 * @param leader the server that leads it; null if none does
 */
public record StreamConf(
        String account, ConfBlock settings, @Nullable String leader) {}
