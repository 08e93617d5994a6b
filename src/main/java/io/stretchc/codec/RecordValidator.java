package io.stretchc.codec;

import io.stretchc.platform.text.Messages;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** Checks the values of a record against what its fields declare, so that a forged file is refused when it is read. */
public final class RecordValidator {
    /** The largest plausible count of votes, replicas or steps. */
    public static final long MAX_COUNT = 1_000_000;

    /** The longest plausible duration that is stored in seconds. */
    public static final long MAX_SECONDS = 1_000_000_000;

    private final KeyPolicy policy;

    RecordValidator(KeyPolicy policy) {
        this.policy = policy;
    }

    /** Checks the record and every record that it contains. */
    void validate(Object record) throws FormatException {
        for (StoredField field : StoredField.allOf(record.getClass())) {
            Object value = field.valueIn(record);
            if (value == null || (field.optional() && isDefault(value))) {
                continue;
            }
            if (policy.allowsEmpty(field)) {
                validateValue(field, value);
            } else {
                validateNonEmptyValue(field, value);
            }
        }
    }

    private void validateNonEmptyValue(StoredField field, Object value) throws FormatException {
        if (isEmpty(value)) {
            throw invalid(field, "is empty");
        }
        validateValue(field, value);
    }

    private void validateValue(StoredField field, Object value) throws FormatException {
        if (value instanceof List<?> elements) {
            for (Object element : elements) {
                validateElement(field, element);
            }
        } else if (value instanceof Integer count) {
            if (count < 0 || count > MAX_COUNT) {
                throw invalid(field, "is not a number from 0 to " + Messages.formatNumber(MAX_COUNT));
            }
        } else if (value instanceof Duration duration) {
            if (field.timeUnit() == TimeUnit.SECONDS && (duration.isNegative() || duration.toSeconds() > MAX_SECONDS)) {
                throw invalid(field, "is not a time from 0 to " + Messages.formatNumber(MAX_SECONDS) + " seconds");
            }
        } else if (!StoredField.isScalar(value.getClass())) {
            validate(value);
        } else if (field.pattern() != null
                && !field.pattern().matcher(value.toString()).matches()) {
            throw invalid(field, "is invalid");
        }
    }

    private void validateElement(StoredField field, Object element) throws FormatException {
        if (policy == KeyPolicy.SPARSE) {
            validateValue(field, element);
        } else {
            validateNonEmptyValue(field, element);
        }
    }

    private static boolean isDefault(Object value) {
        return isEmpty(value) && !StoredField.isName(value.getClass());
    }

    private static boolean isEmpty(Object value) {
        if (value instanceof List<?> list) {
            return list.isEmpty();
        }
        if (value instanceof String || StoredField.isName(value.getClass())) {
            return value.toString().isEmpty();
        }
        return value.equals(0);
    }

    private static FormatException invalid(StoredField field, String problem) {
        return new FormatException("`" + field.key() + "` " + problem);
    }
}
