/** What is installed on the hosts of a cluster, as a driver has inspected it. */
@org.jspecify.annotations.NullMarked
package io.stretchc.cluster.host;
