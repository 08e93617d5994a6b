/**
 * The checks that stop a run before it does harm, because the cluster is not as its plan assumed: a split-brain, replicas
 * that differ, or streams that applications have created since.
 */
@NullMarked
package io.stretchc.recovery.run.guard;

import org.jspecify.annotations.NullMarked;
