/** The load generator: publishes to streams at a steady rate, and records every attempt and its outcome in a ledger. */
@org.jspecify.annotations.NullMarked
package io.stretchc.lab.load;
