/** Planning from the state of the hosts: the first deployment, the start after an outage, and the steps that prepare and fence servers. */
@org.jspecify.annotations.NullMarked
package io.stretchc.recovery.plan.hosts;
