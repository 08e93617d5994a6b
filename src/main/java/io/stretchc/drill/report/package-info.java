/**
 * The results of a drill: its milestones and stages, and the recovery time (RTO) and data loss (RPO) computed from
 * them.
 */
@org.jspecify.annotations.NullMarked
package io.stretchc.drill.report;
