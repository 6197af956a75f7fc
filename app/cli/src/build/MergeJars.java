import java.io.BufferedOutputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassFile.ClassHierarchyResolverOption;
import java.lang.classfile.ClassFile.StackMapsOption;
import java.lang.classfile.ClassFileVersion;
import java.lang.classfile.ClassHierarchyResolver;
import java.lang.classfile.ClassModel;
import java.lang.classfile.ClassTransform;
import java.lang.classfile.CodeBuilder;
import java.lang.constant.ClassDesc;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.jar.JarFile;
import java.util.regex.Pattern;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;

/**
 * Merges jars into one, because the JVM opens and searches every jar for a class that is not in the AOT cache. Run by app.sh as {@code java MergeJars.java OUT.jar IN.jar...}.
 *
 * <p>The AOT cache accepts neither old class files nor signed jars, so old classes are upgraded and given stack maps, and signatures are dropped. Maven has already verified the jars' checksums. Native libraries are installed next to the jar.
 */
final class MergeJars {
  /** The first class file version that requires stack maps. */
  private static final int JAVA_7 = 51;

  /**
   * Manifests, signatures, multi-release classes, module descriptors and native libraries. The multi-release classes of zstd-jni bind
   * through java.lang.foreign, which takes 0.5 s of CPU time at each start; JNI takes 0.05 s.
   */
  private static final Pattern EXCLUDED =
      Pattern.compile(
          "META-INF/MANIFEST\\.MF|META-INF/[^/]*\\.(SF|RSA|DSA|EC)|META-INF/versions/.*|module-info\\.class"
              + "|.*\\.(so|dll|dylib|jnilib|a)");

  /** A Groovy class that picocli looks up on every start, only for a type check. An empty stub in the AOT cache satisfies the lookup; a failed lookup would open the jar, which takes 20 ms. */
  private static final ClassDesc STUB_CLASS = ClassDesc.of("groovy.lang.Closure");

  private static final String PICOCLI_CLASS = "picocli/CommandLine.class";

  private final Map<String, byte[]> entries = new LinkedHashMap<>();

  private MergeJars() {}

  public static void main(String[] args) throws IOException {
    MergeJars merged = new MergeJars();
    for (int i = 1; i < args.length; i++) {
      merged.add(Path.of(args[i]));
    }
    if (merged.entries.containsKey(PICOCLI_CLASS)) {
      merged.entries.put(
          STUB_CLASS.packageName().replace('.', '/') + "/" + STUB_CLASS.displayName() + ".class",
          ClassFile.of().build(STUB_CLASS, empty -> {}));
    }
    merged.write(Path.of(args[0]));
  }

  private void add(Path jar) throws IOException {
    try (var in = new JarFile(jar.toFile(), false);
        var loader = new URLClassLoader(new URL[] {jar.toUri().toURL()})) {
      var hierarchy =
          ClassHierarchyResolver.ofResourceParsing(loader)
              .orElse(ClassHierarchyResolver.defaultResolver());
      var classFile =
          ClassFile.of(
              StackMapsOption.GENERATE_STACK_MAPS, ClassHierarchyResolverOption.of(hierarchy));
      in.stream()
          .filter(entry -> !entry.isDirectory() && !EXCLUDED.matcher(entry.getName()).matches())
          .forEach(entry -> add(in, entry, classFile));
    }
  }

  private void add(JarFile in, ZipEntry entry, ClassFile classFile) {
    String name = entry.getName();
    try {
      byte[] bytes = in.getInputStream(entry).readAllBytes();
      if (name.startsWith("META-INF/services/")) {
        entries.merge(name, bytes, MergeJars::concatenate);
        return;
      }
      if (entries.containsKey(name) && name.endsWith(".class")) {
        throw new IOException(in.getName() + " has " + name + ", as another jar does");
      }
      // For duplicate names, such as licence files, the first entry wins.
      entries.putIfAbsent(name, name.endsWith(".class") ? upgrade(classFile, bytes) : bytes);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Concatenates the provider lists of a service that several jars implement. */
  private static byte[] concatenate(byte[] some, byte[] others) {
    ByteArrayOutputStream all = new ByteArrayOutputStream();
    all.writeBytes(some);
    all.write('\n');
    all.writeBytes(others);
    return all.toByteArray();
  }

  private static byte[] upgrade(ClassFile classFile, byte[] bytes) {
    ClassModel model = classFile.parse(bytes);
    if (model.majorVersion() >= JAVA_7) {
      return bytes;
    }
    ClassTransform version =
        (builder, element) -> {
          if (element instanceof ClassFileVersion) {
            builder.withVersion(ClassFile.JAVA_17_VERSION, 0);
          } else {
            builder.with(element);
          }
        };
    // Method bodies must be rewritten too, or they are copied without stack maps.
    var bodies = ClassTransform.transformingMethodBodies(CodeBuilder::with);
    return classFile.transformClass(model, version.andThen(bodies));
  }

  private void write(Path jar) throws IOException {
    try (OutputStream file = new BufferedOutputStream(Files.newOutputStream(jar));
        var out = new ZipOutputStream(file)) {
      for (var entry : entries.entrySet()) {
        out.putNextEntry(new ZipEntry(entry.getKey()));
        out.write(entry.getValue());
      }
    }
  }
}
