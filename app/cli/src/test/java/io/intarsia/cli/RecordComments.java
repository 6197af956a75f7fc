package io.intarsia.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.source.tree.ClassTree;
import com.sun.source.tree.CompilationUnitTree;
import com.sun.source.util.JavacTask;
import com.sun.source.util.TreePathScanner;
import com.sun.source.util.Trees;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.reflect.RecordComponent;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.tools.JavaCompiler;
import javax.tools.StandardJavaFileManager;
import javax.tools.ToolProvider;
import org.jspecify.annotations.Nullable;

/** Reads the comments of the program's records from their sources. */
final class RecordComments {
  private static final Path ROOT = Path.of("../..");
  private static final Pattern DOCUMENT = Pattern.compile("record \\w+Json\\(");

  private final List<Path> sourceRoots = new ArrayList<>();

  /** By the binary name of the class. */
  private final Map<String, String> comments = new HashMap<>();

  RecordComments() throws IOException {
    for (String layer : List.of("app", "core", "vm")) {
      try (Stream<Path> modules = Files.list(ROOT.resolve(layer))) {
        modules
            .map(module -> module.resolve("src/main/java"))
            .filter(Files::isDirectory)
            .forEach(sourceRoots::add);
      }
    }
  }

  /** The records of the applications whose names end in {@code Json}. */
  List<Class<?>> documents() throws IOException, ClassNotFoundException {
    List<Path> files = new ArrayList<>();
    for (Path root : sourceRoots) {
      if (root.startsWith(ROOT.resolve("app"))) {
        try (Stream<Path> all = Files.walk(root)) {
          for (Path file : all.filter(each -> each.toString().endsWith(".java")).toList()) {
            if (DOCUMENT.matcher(Files.readString(file)).find()) {
              files.add(file);
            }
          }
        }
      }
    }
    parse(files);
    List<Class<?>> found = new ArrayList<>();
    for (String name : comments.keySet().stream().sorted().toList()) {
      if (name.endsWith("Json")) {
        found.add(Class.forName(name, false, getClass().getClassLoader()));
      }
    }
    return found.stream().filter(Class::isRecord).toList();
  }

  /** The text of the component's {@code @param} tag as one line of Markdown; empty without one. */
  String of(RecordComponent component) {
    Class<?> type = component.getDeclaringRecord();
    if (!comments.containsKey(type.getName())) {
      String file = type.getNestHost().getName().replace('.', '/') + ".java";
      parse(sourceRoots.stream().map(root -> root.resolve(file)).filter(Files::exists).toList());
    }
    String comment = Objects.requireNonNull(comments.get(type.getName()), type.getName());
    String start = "param " + component.getName() + " ";
    for (String tag : comment.split("(?m)^\\s*@", -1)) {
      String text = tag.replaceAll("\\s+", " ").strip();
      if (text.startsWith(start)) {
        text = text.substring(start.length()).replaceAll("\\{@code (.*?)}", "`$1`");
        assertThat(text).as("users read the comment of %s", component).doesNotContain("{@", "|");
        return text;
      }
    }
    return "";
  }

  private void parse(List<Path> files) {
    JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
    try (StandardJavaFileManager manager =
        compiler.getStandardFileManager(null, null, StandardCharsets.UTF_8)) {
      var sources = manager.getJavaFileObjectsFromPaths(files);
      var task =
          (JavacTask) compiler.getTask(null, manager, null, List.of("-proc:none"), null, sources);
      Trees trees = Trees.instance(task);
      for (CompilationUnitTree unit : task.parse()) {
        new TreePathScanner<@Nullable Void, String>() {
          @Override
          public @Nullable Void visitClass(ClassTree type, String prefix) {
            String name = prefix + type.getSimpleName();
            comments.put(name, Objects.toString(trees.getDocComment(getCurrentPath()), ""));
            return super.visitClass(type, name + "$");
          }
        }.scan(unit, unit.getPackageName() + ".");
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
