/**
 * Renders diagnostics, cluster status, diffs, survival tables, plans and backups as text, JSON, SARIF, Markdown, HTML,
 * OpenMetrics, diagrams and shell scripts. Renderers are pure functions from values to strings. The classes named
 * {@code ...Descriptions} hold the texts that several formats share.
 */
@org.jspecify.annotations.NullMarked
package io.stretchc.render;
