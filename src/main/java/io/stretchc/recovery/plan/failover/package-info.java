/**
 * Plans that keep a cluster working while servers are unreachable: permanent failover from a site (recover), temporary
 * failover (bridge), and new replicas for the streams of single servers (fallback).
 */
@NullMarked
package io.stretchc.recovery.plan.failover;

import org.jspecify.annotations.NullMarked;
