package io.stretchc.lab.process;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.stretchc.codec.FormatException;
import io.stretchc.codec.KeyPolicy;
import io.stretchc.codec.RecordMapper;
import io.stretchc.compiler.resolve.Role;
import io.stretchc.driver.process.LocalServerException;
import io.stretchc.platform.json.JsonResult;
import io.stretchc.platform.json.WireNames;
import io.stretchc.platform.system.AtomicFile;
import io.stretchc.platform.system.OwnerOnly;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;

/** The file that holds a lab's state. Only its owner can read it, and it is replaced atomically. */
record StateFile(Path file) {
    private static final RecordMapper MAPPER = new RecordMapper(KeyPolicy.SPARSE);
    private static final int FORMAT = 1;
    private static final long MAX_BYTES = 16 << 20;

    /** This file stores a role as the name of its directory, not as its wire name. */
    private static final String ROLE = "role";

    /**
     * Reads the file.
     *
     * @return empty when there is none
     * @throws LocalServerException when its content is not the state of a lab, for example after an edit by hand
     */
    Optional<LabState> read() throws LocalServerException {
        try {
            if (Files.size(file) > MAX_BYTES) {
                throw unusable("the file is too large");
            }
            return Optional.of(state(MAPPER.parseObject(Files.readString(file))));
        } catch (NoSuchFileException e) {
            return Optional.empty();
        } catch (FormatException e) {
            throw unusable(String.valueOf(e.getMessage()));
        } catch (IOException e) {
            throw unusable("I/O error");
        }
    }

    private LocalServerException unusable(String reason) {
        return LocalServerException.refused("cannot read the lab state " + file + ": " + reason
                + "\n\nRemove the lab with `stretchc lab down --lab "
                + Objects.requireNonNull(file.getParent()).getFileName()
                + "`.");
    }

    void write(LabState state) throws LocalServerException {
        Path fresh = file.resolveSibling(file.getFileName() + ".new");
        try {
            Files.deleteIfExists(fresh);
            Files.writeString(Files.createFile(fresh, OwnerOnly.file()), JsonResult.lines(tree(state)));
            AtomicFile.replace(fresh, file);
        } catch (IOException e) {
            throw LocalServerException.unreachable("cannot write the lab state " + file
                    + "\n\nCheck the free disk space and the directory's permissions.");
        }
    }

    private static ObjectNode tree(LabState state) {
        ObjectNode tree = JsonNodeFactory.instance.objectNode().put("format", FORMAT);
        tree.setAll(MAPPER.toTree(state));
        renameRoles(tree, WireNames::of, Role::directory);
        return tree;
    }

    private static void renameRoles(ObjectNode state, Function<Role, String> from, Function<Role, String> to) {
        for (JsonNode server : state.path("servers")) {
            Arrays.stream(Role.values())
                    .filter(role -> from.apply(role).equals(server.path(ROLE).asText()))
                    .findFirst()
                    .ifPresent(role -> ((ObjectNode) server).put(ROLE, to.apply(role)));
        }
    }

    private static LabState state(ObjectNode tree) throws FormatException {
        if (tree.path("format").intValue() != FORMAT) {
            throw new FormatException("unsupported format (expected " + FORMAT + ")");
        }
        renameRoles(tree, Role::directory, WireNames::of);
        LabState state = MAPPER.read(tree, LabState.class);
        if (state.clusters().isEmpty()
                || LabName.parse(state.name().text()).isEmpty()
                || state.partitions().stream().anyMatch(c -> c.size() != 2)) {
            throw new FormatException("its clusters, name or partitions are invalid");
        }
        return state;
    }
}
