import java.net.URL;
import java.net.URLClassLoader;
import java.util.Arrays;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Lets all compilations of a Maven build share one copy of Error Prone. Otherwise, the JVM loads
 * and compiles its classes again for each of them, which takes several seconds.
 *
 * <p>The POM's profile {@code checked} names this class in javac's option {@code -XDprocloader}. javac ignores that option
 * unless the class is on its class path, where {@code complete.sh} puts it.
 */
public final class SharedPlugins extends ClassLoader {
  private static final Map<String, ClassLoader> LOADERS = new ConcurrentHashMap<>();

  public SharedPlugins(URL[] jars, ClassLoader parent) {
    super(LOADERS.computeIfAbsent(Arrays.toString(jars), _ -> new URLClassLoader(jars, parent)));
  }
}
