import java.io.IOException;
import java.io.InputStream;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassTransform;
import java.lang.classfile.MethodModel;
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
    super(LOADERS.computeIfAbsent(Arrays.toString(path), _ -> new Untimed(path, parent)));
  }

  /**
   * Removes the stopwatch that Error Prone starts for every check on every syntax node. Nothing
   * reads the times, and no option turns them off.
   */
  private static final class Untimed extends URLClassLoader {
    Untimed(URL[] path, ClassLoader parent) {
      super(path, parent);
    }

    @Override
    protected Class<?> findClass(String name) throws ClassNotFoundException {
      if (!name.equals("com.google.errorprone.ErrorProneTimings")) {
        return super.findClass(name);
      }
      try (InputStream in = getResourceAsStream(name.replace('.', '/') + ".class")) {
        ClassFile files = ClassFile.of();
        byte[] bytes = files.transformClass(files.parse(in.readAllBytes()), withoutSpans());
        return defineClass(name, bytes, 0, bytes.length);
      } catch (IOException e) {
        throw new ClassNotFoundException(name, e);
      }
    }

    /** Makes {@code span} return null, which its callers' try-with-resources statements accept. */
    private static ClassTransform withoutSpans() {
      return (type, member) -> {
        if (member instanceof MethodModel method && method.methodName().equalsString("span")) {
          type.withMethodBody(
              method.methodName(),
              method.methodType(),
              method.flags().flagsMask(),
              code -> code.aconst_null().areturn());
        } else {
          type.with(member);
        }
      };
    }
  }
}
