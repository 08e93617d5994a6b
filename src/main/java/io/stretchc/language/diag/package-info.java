/**
 * Reports problems: {@link Issue}, which the results of all checks share; diagnostics about input files, with their codes
 * and positions; and the base class of the exceptions that are shown to the operator.
 */
@org.jspecify.annotations.NullMarked
package io.stretchc.language.diag;
