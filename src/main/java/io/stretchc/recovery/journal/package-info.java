/** The journal of a plan: the entries that runs of {@code apply} write, and the progress from which a run resumes. */
@org.jspecify.annotations.NullMarked
package io.stretchc.recovery.journal;
