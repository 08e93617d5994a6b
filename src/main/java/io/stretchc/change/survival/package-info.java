/**
 * Analyses which losses of sites and servers the meta group, the streams and the consumers of a cluster survive. Start
 * at {@link SurvivalTable}.
 */
@org.jspecify.annotations.NullMarked
package io.stretchc.change.survival;
