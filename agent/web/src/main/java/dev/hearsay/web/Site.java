package dev.hearsay.web;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.JarURLConnection;
import java.net.URISyntaxException;
import java.net.URL;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Properties;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.jar.JarFile;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The files of the pages: the folder {@code site} beside this class, from a jar or from a folder of classes, libraries from
 * WebJars, and the project's documents. What is not in the list of its files is not there: so no path, however it is written, leads out of the site.
 * Thread-safe.
 */
public final class Site {
    /** The folder of what only an agent can serve, because it asks the agent. */
    public static final String DASHBOARD = "dashboard/";

    private static final String HERE = "dev/hearsay/web/";

    private final String startPage;
    private final Map<String, SiteFile> read = new ConcurrentHashMap<>();

    /** The source of each file's content, by its path in the site. */
    private @Nullable SortedMap<String, Supplier<byte[]>> sources;

    /** Creates a site whose {@code index.html} is the manual's front page. Files are read on first use, and then cached. */
    public Site() {
        this(Manual.FRONT_PAGE);
    }

    private Site(String startPage) {
        this.startPage = startPage;
    }

    /** Returns the same site with the tour of gossip as its {@code index.html}. */
    public static Site startingAtTour() {
        return new Site("tour.html");
    }

    /**
     * The paths of all files, without a slash at the front, in order.
     *
     * @throws UncheckedIOException if the class path cannot be read
     */
    public List<String> paths() {
        return List.copyOf(sources().keySet());
    }

    /**
     * The file of that path.
     *
     * @param path as {@link #paths} lists it
     * @return null if there is none: {@code ..}, percent signs, backslashes and folders are no paths of files
     * @throws UncheckedIOException if it cannot be read
     */
    public @Nullable SiteFile find(String path) {
        Supplier<byte[]> source = sources().get(path);
        return source == null ? null : read.computeIfAbsent(path, name -> new SiteFile(name, source.get()));
    }

    private synchronized SortedMap<String, Supplier<byte[]>> sources() {
        if (sources == null) {
            SortedMap<String, Supplier<byte[]>> found = new TreeMap<>();
            try {
                for (String path : list(HERE + "site/", "common/base.css")) {
                    found.put(path, () -> bytes(HERE + "site/" + path));
                }
                Manual manual = new Manual(list(HERE + "manual/", "README.md"), file -> bytes(HERE + "manual/" + file));
                found.putAll(manual.files());
                Properties webJars = new Properties();
                webJars.load(new ByteArrayInputStream(bytes(HERE + "webjars.properties")));
                for (String path : webJars.stringPropertyNames()) {
                    found.put(path, () -> bytes("META-INF/resources/webjars/" + webJars.getProperty(path)));
                }
            } catch (IOException e) {
                throw new UncheckedIOException("the pages cannot be listed", e);
            }
            found.put("engine/engine.js", () -> bytes("dev/hearsay/lab/engine.js"));
            found.put("index.html", Objects.requireNonNull(found.get(startPage), startPage));
            sources = found;
        }
        return sources;
    }

    private static byte[] bytes(String resource) {
        try (InputStream in = Site.class.getClassLoader().getResourceAsStream(resource)) {
            return Objects.requireNonNull(in, resource + " is not in the class path")
                    .readAllBytes();
        } catch (IOException e) {
            throw new UncheckedIOException(resource + " cannot be read", e);
        }
    }

    /** The files below a folder of the class path, which is found by one that is always there. */
    private static List<String> list(String folder, String known) throws IOException {
        URL landmark = Site.class.getClassLoader().getResource(folder + known);
        Objects.requireNonNull(landmark, folder + known + " is not in the class path");
        if (landmark.openConnection() instanceof JarURLConnection inJar) {
            // A copy of our own: closing the class loader's would break it.
            inJar.setUseCaches(false);
            try (JarFile jar = inJar.getJarFile()) {
                return jar.stream()
                        .filter(entry -> !entry.isDirectory() && entry.getName().startsWith(folder))
                        .map(entry -> entry.getName().substring(folder.length()))
                        .toList();
            }
        }
        try {
            Path root = Path.of(landmark.toURI());
            for (int i = Path.of(known).getNameCount(); i > 0; i--) {
                root = Objects.requireNonNull(root.getParent());
            }
            Path top = root;
            try (Stream<Path> files = Files.walk(top)) {
                return files.filter(Files::isRegularFile)
                        .map(file -> top.relativize(file).toString().replace('\\', '/'))
                        .toList();
            }
        } catch (URISyntaxException e) {
            throw new IOException("no folder: " + landmark, e);
        }
    }
}
