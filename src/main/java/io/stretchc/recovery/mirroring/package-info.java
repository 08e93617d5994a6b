/**
 * Plans and coordinates the operations on two mirrored clusters.
 *
 * <p>A {@code StagedPlan} is a list of stages. Each stage works on one cluster, or waits
 * for a comparison of both. The steps of a stage depend on what earlier stages leave, such as the last sequence of a
 * mirror, so {@code Coordinator} derives them from the state of the sites when it gets
 * there, and has the ordinary engine apply them. That also makes every stage safe to repeat.
 *
 * <p>Three rules keep a stream from accepting writes in both sites: the record with the higher epoch decides which site
 * is the primary; a stream is parked in one site before it is promoted in the other, unless that site was declared lost;
 * and the plan of a site never includes a stream whose form does not match its role.
 *
 * <p>This package has the plan, the changes that give the streams of a site their role, and {@code Sites}, through which
 * the packages below it reach the clusters:
 *
 * <ul>
 *   <li>{@code state}: what the sites have.
 *   <li>{@code sync}: whether mirrors match their origins, and what makes them match.
 *   <li>{@code tail}: the messages that only a former primary has.
 *   <li>{@code opening}: what promoted streams need before they accept writes.
 *   <li>{@code status}: the comparison of the sites for {@code status}, {@code verify} and {@code drift}.
 *   <li>{@code stages}: the coordinator, and the work of each stage.
 *   <li>{@code simulate}: the run of a plan on simulated sites.
 *   <li>{@code planning}: the planners.
 *   <li>{@code codec}: plan files.
 * </ul>
 */
@NullMarked
package io.stretchc.recovery.mirroring;

import org.jspecify.annotations.NullMarked;
