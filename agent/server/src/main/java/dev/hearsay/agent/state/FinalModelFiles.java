package dev.hearsay.agent.state;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.hearsay.learning.Tensors;
import dev.hearsay.node.file.AtomicFile;
import dev.hearsay.node.file.PrivateFiles;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HexFormat;

/** The final models in an agent's data folder, as plain safetensors files. Thread-safe. */
public final class FinalModelFiles {
    private final Path folder;

    public FinalModelFiles(Path dataDir) {
        this.folder = dataDir.resolve("models");
    }

    /** Returns where a model is kept. Capitals are percent-encoded too, because some file systems ignore case. */
    public Path path(String model) {
        StringBuilder name = new StringBuilder();
        for (byte b : model.getBytes(UTF_8)) {
            boolean plain = (b >= 'a' && b <= 'z')
                    || (b >= '0' && b <= '9')
                    || b == '-'
                    || b == '_'
                    || (b == '.' && !name.isEmpty());
            name.append(
                    plain
                            ? Character.toString(b)
                            : "%" + HexFormat.of().withUpperCase().toHexDigits(b));
        }
        return folder.resolve(name + ".safetensors");
    }

    /** Replaces a model's file in one step. Blocks. */
    public void save(String model, Tensors tensors) throws IOException {
        PrivateFiles.createFolder(folder);
        AtomicFile.save(path(model), out -> {
            tensors.writeTo(out);
            return tensors.size();
        });
    }
}
