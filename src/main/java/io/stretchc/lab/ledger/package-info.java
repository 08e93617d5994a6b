/**
 * The ledger, which records every attempt of a load and its outcome, and the audit, which compares the ledger with the
 * content of the streams. A message is identified by its writer and a counter.
 */
@org.jspecify.annotations.NullMarked
package io.stretchc.lab.ledger;
