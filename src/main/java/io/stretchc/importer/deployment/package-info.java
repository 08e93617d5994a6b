/**
 * Finds the servers in deployment files: Compose files, Kubernetes manifests, values of the official Helm chart and
 * systemd units. Each is read as its own tool reads it, and what cannot be reproduced is reported. Start at {@link
 * io.stretchc.importer.deployment.Deployments}.
 */
@org.jspecify.annotations.NullMarked
package io.stretchc.importer.deployment;
