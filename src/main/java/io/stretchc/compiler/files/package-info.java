/**
 * Writes compiled files to the output directory: each is replaced atomically, and a manifest tells which ones are
 * obsolete. It also has the append-only file that journals use.
 */
@org.jspecify.annotations.NullMarked
package io.stretchc.compiler.files;
