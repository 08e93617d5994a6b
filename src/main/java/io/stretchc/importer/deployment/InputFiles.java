package io.stretchc.importer.deployment;

import io.stretchc.compiler.conf.ConfException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Access to the files that deployment files refer to. */
public interface InputFiles {
    /** Has no files. */
    InputFiles NONE = new InputFiles() {
        @Override
        public @Nullable String read(String path) {
            return null;
        }

        @Override
        public List<String> list(String directory) {
            return List.of();
        }
    };

    /** Returns the text of a file, or null if there is no such file. */
    @Nullable
    String read(String path) throws ConfException;

    /** Returns the sorted paths of the files in a directory; none if there is no such directory. */
    List<String> list(String directory) throws ConfException;
}
