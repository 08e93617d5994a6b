/**
 * Creates a topology from an existing cluster: from server configurations, deployment files (Kubernetes, Helm, Compose,
 * systemd), or the settings that servers report. It is the inverse of the compiler.
 */
@org.jspecify.annotations.NullMarked
package io.stretchc.importer;
