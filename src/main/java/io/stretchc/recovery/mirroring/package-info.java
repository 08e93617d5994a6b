/**
 * Plans and coordinates the operations on two mirrored clusters.
 *
 * <p>A {@link io.stretchc.recovery.mirroring.MirroredPlan} is a list of stages. Each stage works on one cluster, or waits
 * for a comparison of both. The steps of a stage depend on what earlier stages leave, such as the last sequence of a
 * mirror, so {@link io.stretchc.recovery.mirroring.Coordinator} derives them from the state of the sites when it gets
 * there, and has the ordinary engine apply them. That also makes every stage safe to repeat.
 *
 * <p>Three rules keep a stream from accepting writes in both sites: the record with the higher epoch decides which site
 * is the primary; a stream is parked in one site before it is promoted in the other, unless that site was declared lost;
 * and the plan of a site never includes a stream whose form does not match its role.
 */
@NullMarked
package io.stretchc.recovery.mirroring;

import org.jspecify.annotations.NullMarked;
