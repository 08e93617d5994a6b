/**
 * Validates a resolved topology beyond its schema. {@link io.stretchc.compiler.check.CheckedTopology} is the entry
 * point; {@link io.stretchc.compiler.check.RuleSet} runs one class of rules for each concern.
 */
@org.jspecify.annotations.NullMarked
package io.stretchc.compiler.check;
