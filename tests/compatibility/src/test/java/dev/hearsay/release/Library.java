package dev.hearsay.release;

import dev.hearsay.repository.Repository;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * An artifact of a release, as the build has left it.
 *
 * @param artifact its id; the group is {@link #GROUP}
 * @param version of all of them
 * @param target the build's folder of its module
 */
public record Library(String artifact, String version, Path target) {
    /** The group id, which {@code deploy/set-owner} may have changed. */
    static final String GROUP = Repository.here().read("pom.xml").split("</?groupId>", 3)[1];

    private static final String BOM = "hearsay-bom";
    private static final Pattern LISTED =
            Pattern.compile("<artifactId>(hearsay[\\w-]*)</artifactId>\\s*<version>\\$\\{project.version}");
    private static final Pattern REVISION = Pattern.compile("<revision>(.*?)</revision>");

    /** The list of libraries itself, and those that it lists. */
    public static List<Library> published(Repository repository) {
        String version = version(repository);
        List<Library> published = new ArrayList<>();
        published.add(new Library(BOM, version, repository.root().resolve("library/bom/target")));
        Matcher listed = LISTED.matcher(repository.read("library/bom/pom.xml"));
        while (listed.find()) {
            String artifact = listed.group(1);
            String module = repository.module(artifact);
            published.add(new Library(
                    artifact, version, repository.root().resolve(module).resolve("target")));
        }
        return published;
    }

    /** What the root pom says, for all. */
    static String version(Repository repository) {
        Matcher revision = REVISION.matcher(repository.read("pom.xml"));
        if (!revision.find()) {
            throw new IllegalStateException("no <revision> in pom.xml");
        }
        return revision.group(1);
    }

    public boolean hasCode() {
        return !artifact.equals(BOM);
    }

    Path pom() {
        return target.resolve("published-pom.xml");
    }

    /** The jar, or that of its sources or its Javadoc. */
    public Path jar(String suffix) {
        return target.resolve(artifact + "-" + version + suffix + ".jar");
    }

    /** Puts it where Maven and Gradle look for it in a repository of that folder. */
    void stage(Path repository) throws IOException {
        Path folder = Files.createDirectories(
                repository.resolve(GROUP.replace('.', '/')).resolve(artifact).resolve(version));
        Files.copy(pom(), folder.resolve(artifact + "-" + version + ".pom"));
        if (hasCode()) {
            Files.copy(jar(""), folder.resolve(jar("").getFileName()));
        }
    }
}
