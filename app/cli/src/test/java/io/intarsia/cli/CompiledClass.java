package io.intarsia.cli;

import java.io.IOException;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.classfile.constantpool.ClassEntry;
import java.lang.classfile.constantpool.MemberRefEntry;
import java.lang.classfile.constantpool.MethodRefEntry;
import java.lang.classfile.constantpool.PoolEntry;
import java.lang.classfile.constantpool.Utf8Entry;
import java.net.URI;
import java.net.URL;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A class of the program, as its constant pool describes it. All names are binary names, such as
 * {@code java.util.Map$Entry}.
 *
 * @param uses the classes that its code, signatures and annotations refer to
 * @param constructs the classes whose constructors it calls
 * @param calls the names of the methods that it calls, both alone and after that of their class
 * @param libraryCasts its methods that cast a library or test its type
 */
record CompiledClass(
    String name,
    Set<String> uses,
    Set<String> constructs,
    Set<String> calls,
    List<String> libraryCasts) {
  private static final Pattern TYPE_IN_SIGNATURE = Pattern.compile("L(\\w+/[\\w/$]+)[;<]");

  /** All classes of all modules, without their tests. */
  static List<CompiledClass> all() throws IOException {
    List<CompiledClass> all = new ArrayList<>();
    ClassLoader loader = CompiledClass.class.getClassLoader();
    for (URL url : Collections.list(loader.getResources("io/intarsia"))) {
      URI root = URI.create(url.toString());
      if (url.toString().matches(".*(/test-classes|-tests\\.jar!)/io/intarsia/?")) {
        continue;
      }
      try (FileSystem _ =
              url.getProtocol().equals("jar") ? FileSystems.newFileSystem(root, Map.of()) : null;
          Stream<Path> files = Files.walk(Path.of(root))) {
        for (Path file : files.filter(each -> each.toString().endsWith(".class")).toList()) {
          all.add(of(ClassFile.of().parse(file)));
        }
      }
    }
    all.removeIf(each -> each.name().startsWith("io.intarsia.testing."));
    return all;
  }

  private static CompiledClass of(ClassModel model) {
    Set<String> uses = new HashSet<>();
    Set<String> constructs = new HashSet<>();
    Set<String> calls = new HashSet<>();
    for (PoolEntry entry : model.constantPool()) {
      if (entry instanceof ClassEntry type && !type.asInternalName().startsWith("[")) {
        uses.add(nameOf(type));
      } else if (entry instanceof MethodRefEntry method && method.name().equalsString("<init>")) {
        constructs.add(nameOf(method.owner()));
      } else if (entry instanceof MemberRefEntry member) {
        calls.add(member.name().stringValue());
        calls.add(nameOf(member.owner()) + "." + member.name().stringValue());
      } else if (entry instanceof Utf8Entry text) {
        for (Matcher type = TYPE_IN_SIGNATURE.matcher(text.stringValue()); type.find(); ) {
          uses.add(type.group(1).replace('/', '.'));
        }
      }
    }
    return new CompiledClass(
        nameOf(model.thisClass()), uses, constructs, calls, LibraryCasts.in(model, uses));
  }

  private static String nameOf(ClassEntry type) {
    return type.asInternalName().replace('/', '.');
  }
}
