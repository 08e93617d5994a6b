package io.stretchc.language.diag;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The outcome of reading an input. There may be diagnostics even if there is a value.
 *
 * @param value what could be read; null if nothing could
 */
public record Result<T>(@Nullable T value, List<Diagnostic> diagnostics) {}
