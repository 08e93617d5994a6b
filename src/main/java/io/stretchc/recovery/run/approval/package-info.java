/**
 * Decides whether the approval of a plan still holds. {@code ApprovalCheck} compares the present {@code Risks} with those
 * that were approved, and {@code PlanDifferences} says whether the plan still has the right steps.
 */
@NullMarked
package io.stretchc.recovery.run.approval;

import org.jspecify.annotations.NullMarked;
