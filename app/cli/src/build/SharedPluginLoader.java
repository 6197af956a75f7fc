import java.net.URL;
import java.net.URLClassLoader;
import java.util.Arrays;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Lets all compilations in one Maven process share the classes of Error Prone. By default, javac
 * loads its plugins again for each compilation, so they never run long enough to be optimized.
 *
 * <p>The POM names this class in javac's {@code procloader} option, and {@code ./check} puts it on
 * the boot class path. If javac does not find it, the build is slower but otherwise the same.
 */
public final class SharedPluginLoader extends ClassLoader {
  private static final Map<String, ClassLoader> LOADERS = new ConcurrentHashMap<>();

  public SharedPluginLoader(URL[] path, ClassLoader parent) {
    super(LOADERS.computeIfAbsent(Arrays.toString(path), _ -> new URLClassLoader(path, parent)));
  }
}
