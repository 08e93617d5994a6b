package io.stretchc.binary;

import io.stretchc.language.diag.FailureReason;

/** Why there is no usable binary. */
enum BinaryFailure implements FailureReason {
    /** The environment names no directory for the cache. */
    NO_CACHE_DIRECTORY,
    /** The cache cannot be read or written. */
    CACHE_UNUSABLE,
    /** The named binary does not exist. */
    NO_SUCH_FILE,
    /** The named binary is a directory. */
    IS_DIRECTORY,
    /** The named binary is a special file, such as a pipe. */
    NOT_REGULAR_FILE,
    /** The named binary has no permission to be executed. */
    NOT_EXECUTABLE,
    /** The binary fails or hangs when it is run with {@code --version}. */
    VERSION_QUERY_FAILED,
    /** The binary does not report the version of a nats-server release. */
    NOT_A_RELEASE,
    /** Only a minor version was given, which cannot be fetched. */
    FULL_VERSION_NEEDED,
    /** A download differs from its published checksum. */
    WRONG_CHECKSUM,
    /** Every source was tried in vain. */
    NO_SOURCE_HAS_IT
}
