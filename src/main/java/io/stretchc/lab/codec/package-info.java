/** Reads and writes the ledgers of load runs. */
@org.jspecify.annotations.NullMarked
package io.stretchc.lab.codec;
