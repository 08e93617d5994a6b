/**
 * Which servers belong to a cluster, and which of them respond: regular servers, standbys and replacements, and the other
 * clusters of a super-cluster. Start with {@code MembershipView}.
 */
@NullMarked
package io.stretchc.cluster.status.membership;

import org.jspecify.annotations.NullMarked;
