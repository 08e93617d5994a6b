package io.stretchc.lab.process;

import io.stretchc.codec.Form;
import io.stretchc.codec.FormatException;
import io.stretchc.codec.JsonTree;
import io.stretchc.codec.Mapping;
import io.stretchc.compiler.resolve.Role;
import io.stretchc.driver.process.LocalServer;
import io.stretchc.driver.process.LocalServerException;
import io.stretchc.platform.json.JsonResult;
import io.stretchc.platform.system.AtomicFile;
import io.stretchc.platform.system.OwnerOnly;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/**
 * The state of a lab in a file that only its owner can read. The file is replaced as a whole, so that a crash never
 * leaves half of it.
 */
record StateFile(Path file) {
    private static final int FORMAT = 1;
    private static final long LARGEST = 16 << 20;

    /** The key whose word in these files is the directory of the role. */
    private static final String ROLE = "role";

    /**
     * Reads the file.
     *
     * @return empty when there is none
     * @throws LabFault when its content is not the state of a lab, for example after an edit by hand
     */
    Optional<LabState> read() throws LocalServerException {
        try {
            if (Files.size(file) > LARGEST) {
                throw broken("the file is too large");
            }
            return Optional.of(state(JsonTree.read(Files.readString(file))));
        } catch (NoSuchFileException e) {
            return Optional.empty();
        } catch (FormatException e) {
            throw broken(String.valueOf(e.getMessage()));
        } catch (IOException e) {
            throw broken("the file cannot be read");
        }
    }

    private LocalServerException broken(String why) {
        return LocalServerException.refused(
                "The state of the lab, " + file + ", is not usable: " + why + ". `stretchc lab down --lab "
                        + Objects.requireNonNull(file.getParent()).getFileName()
                        + "` ends its processes and deletes it.");
    }

    void write(LabState state) throws LocalServerException {
        Path fresh = file.resolveSibling(file.getFileName() + ".new");
        try {
            Files.deleteIfExists(fresh);
            Files.writeString(Files.createFile(fresh, OwnerOnly.file()), JsonResult.lines(tree(state)));
            AtomicFile.replace(fresh, file);
        } catch (IOException e) {
            throw LocalServerException.unreachable("The state of the lab cannot be written to " + file
                    + ". Check the space on the disk and the" + " permissions of the directory.");
        }
    }

    private static Map<String, Object> tree(LabState state) {
        var tree = new LinkedHashMap<String, Object>();
        tree.put("format", FORMAT);
        tree.putAll(Mapping.Style.SPARSE.of(LabState.class).tree(state));
        tree.put("servers", state.servers().stream().map(StateFile::tree).toList());
        return tree;
    }

    private static Map<String, Object> tree(LocalServer server) {
        Map<String, Object> tree = Mapping.Style.SPARSE.of(LocalServer.class).tree(server);
        tree.put(ROLE, server.role().directory());
        return tree;
    }

    private static LabState state(Map<String, Object> tree) throws FormatException {
        if (!Integer.valueOf(FORMAT).equals(tree.get("format"))) {
            throw new FormatException("its format is not " + FORMAT);
        }
        for (Object each : tree.get("servers") instanceof List<?> servers ? servers : List.of()) {
            Map<String, Object> server = Mapping.keyed(each, "servers");
            for (Role role : Role.values()) {
                if (role.directory().equals(server.get(ROLE))) {
                    server.put(ROLE, Form.Word.of(role));
                    break;
                }
            }
        }
        var state = (LabState) Mapping.Style.SPARSE.of(LabState.class).read(tree);
        if (state.clusters().isEmpty()
                || LabName.parse(state.name().text()).isEmpty()
                || state.cuts().stream().anyMatch(c -> c.size() != 2)) {
            throw new FormatException("it has no cluster, no valid name, or a cut that is not between two servers");
        }
        return state;
    }
}
