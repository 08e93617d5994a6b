/**
 * The model of defects and repairs. A {@link io.stretchc.recovery.repair.Defect} is a state that nats-server does not
 * leave by itself. Its {@link io.stretchc.recovery.repair.Detector} finds it in snapshots, and returns a {@link
 * io.stretchc.recovery.repair.Repair}. The defects themselves, and their registry, are in the package {@code defects}.
 */
@NullMarked
package io.stretchc.recovery.repair;

import org.jspecify.annotations.NullMarked;
