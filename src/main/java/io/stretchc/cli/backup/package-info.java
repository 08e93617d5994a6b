/** Commands that back up, restore and salvage streams. */
@org.jspecify.annotations.NullMarked
package io.stretchc.cli.backup;
