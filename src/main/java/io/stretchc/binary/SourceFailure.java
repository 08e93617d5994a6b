package io.stretchc.binary;

import io.stretchc.language.diag.FailureReason;

/** Why one source cannot provide a binary. */
enum SourceFailure implements FailureReason {
    /** A program that the source needs is not on {@code PATH}. */
    PROGRAM_MISSING,
    /** apt, dpkg, go or pip ended with an error. */
    PROGRAM_FAILED,
    /** The version needs a newer Go than this machine has. */
    GO_TOO_OLD,
    /** apt has no package source for Debian's main archive. */
    NO_DEBIAN_MIRROR,
    /** apt succeeded, but left no package list. */
    NO_PACKAGE_LIST,
    /** apt or pip succeeded, but left no package. */
    NO_PACKAGE,
    /** The source does not have this version for this platform. */
    NOT_PUBLISHED,
    /** {@code https_proxy} is not the address of an HTTP proxy. */
    INVALID_PROXY,
    /** The server responded with another status than 200. */
    HTTP_ERROR,
    /** The connection failed, or the file exceeds its size limit. */
    DOWNLOAD_FAILED,
    /** The download did not end in time. */
    TIMED_OUT,
    /** The thread that waited for the download was interrupted. */
    INTERRUPTED,
    /** The download differs from its published checksum. */
    WRONG_CHECKSUM,
    /** The wheel is not a readable zip file. */
    DAMAGED_WHEEL,
    /** The wheel has no RECORD. */
    NO_WHEEL_RECORD,
    /** The wheel's RECORD lists no executable, or several. */
    NOT_ONE_EXECUTABLE_LISTED,
    /** The archive or package does not contain the executable. */
    EXECUTABLE_MISSING,
    /** The fetched file does not report the version of a release. */
    EXECUTABLE_UNUSABLE,
    /** The fetched file reports another version than the wanted one. */
    OTHER_VERSION
}
