package io.intarsia.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.intarsia.backup.restore.Replace;
import io.intarsia.backup.restore.Restored;
import io.intarsia.catalog.ImageLock;
import io.intarsia.catalog.VersionStatus;
import io.intarsia.command.BuildInfo;
import io.intarsia.command.report.Setting;
import io.intarsia.command.terminal.Elements;
import io.intarsia.command.terminal.JsonKeys;
import io.intarsia.command.terminal.JsonOutput;
import io.intarsia.library.attempt.PatchEvidence;
import io.intarsia.library.backup.NightlyRun;
import io.intarsia.library.cache.CacheResult;
import io.intarsia.library.cache.NearShare;
import io.intarsia.library.deploy.DeployResult;
import io.intarsia.library.history.LogEntry;
import io.intarsia.library.history.OutdatedImage;
import io.intarsia.library.history.ProvenanceNode;
import io.intarsia.library.inspection.UnbootableVersion;
import io.intarsia.library.maintenance.GcResult;
import io.intarsia.library.maintenance.VerifyResult;
import io.intarsia.library.mirror.MirrorStatus;
import io.intarsia.library.reference.ImageReference;
import io.intarsia.library.repair.HealResult;
import io.intarsia.library.repair.RepairResult;
import io.intarsia.library.similarity.SharedBytes;
import io.intarsia.packages.OperatingSystem;
import io.intarsia.remote.protocol.Failure;
import io.intarsia.server.job.JobLine;
import java.io.IOException;
import java.lang.reflect.AnnotatedParameterizedType;
import java.lang.reflect.AnnotatedType;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The key tables of docs/reference/json.md, generated from the records that are printed. */
final class KeyTables {
  /**
   * The sections of result records that are printed as they are. A record called {@code FooBarJson}
   * needs no entry, nor does a {@code FooBar} inside another record: their section is {@code
   * foo-bar}.
   */
  private static final Map<Class<?>, String> RESULTS =
      Map.ofEntries(
          Map.entry(Failure.class, "failure"),
          Map.entry(MirrorStatus.Run.class, "mirror-run"),
          Map.entry(NightlyRun.Setting.class, "nightly-setting"),
          Map.entry(PatchEvidence.ChangedPackage.class, "evidence-package"),
          Map.entry(Replace.Disk.class, "replaced-disk"),
          Map.entry(Restored.Server.class, "disk-server"),
          Map.entry(SharedBytes.Other.class, "similar"),
          Map.entry(JobLine.class, "job-line"),
          Map.entry(HealResult.class, "heal"),
          Map.entry(VerifyResult.class, "verify"),
          Map.entry(RepairResult.class, "repair"),
          Map.entry(ProvenanceNode.class, "provenance"),
          Map.entry(UnbootableVersion.class, "unbootable"),
          Map.entry(OutdatedImage.class, "outdated"),
          Map.entry(LogEntry.class, "change"),
          Map.entry(DeployResult.class, "deploy"),
          Map.entry(NearShare.class, "near"),
          Map.entry(CacheResult.class, "cache"),
          Map.entry(OperatingSystem.class, "system"),
          Map.entry(GcResult.class, "gc"),
          Map.entry(VersionStatus.Fixable.class, "severity-counts"),
          Map.entry(ImageLock.class, "holder"),
          Map.entry(BuildInfo.class, "program"));

  private static final Set<Class<?>> TEXTS =
      Set.of(String.class, byte[].class, Instant.class, Path.class, ImageReference.class);
  private static final Set<Class<?>> NUMBERS =
      Set.of(
          int.class,
          long.class,
          double.class,
          Integer.class,
          Long.class,
          Double.class,
          Duration.class);

  private final RecordComments comments = new RecordComments();
  private final Map<String, Class<?>> records = new HashMap<>();
  private final Map<String, String> tables = new LinkedHashMap<>();

  /** The sections of whole documents, whose trailing keys the reference describes only once. */
  private final Set<String> documents;

  private record Row(String keys, String type, String description) {}

  KeyTables(Set<String> documents) throws IOException, ClassNotFoundException {
    this.documents = documents;
    RESULTS.keySet().forEach(this::link);
    comments.documents().forEach(this::link);
    tables.put("config", format(Stream.of(Setting.values()).map(KeyTables::row).toList()));
  }

  private static Row row(Setting setting) {
    return new Row(
        "`" + setting.key() + "`", (setting.isText() ? "text" : "number") + ", or missing", "");
  }

  /** By section. */
  Map<String, String> all() {
    return tables;
  }

  /** Links to the record's section, and generates its table the first time. */
  private String link(Class<?> record) {
    String words = record.getSimpleName().replaceFirst("Json$", "").replaceAll("\\B(?=[A-Z])", "-");
    String section = RESULTS.getOrDefault(record, words.toLowerCase(Locale.ROOT));
    Class<?> known = records.putIfAbsent(section, record);
    if (known == null) {
      tables.put(section, table(record, documents.contains(section)));
    } else {
      assertThat(record).as("the record of the section " + section).isEqualTo(known);
    }
    return "[" + section + "](#" + section + ")";
  }

  private String table(Class<?> record, boolean isDocument) {
    String base = "";
    List<Row> inherited = new ArrayList<>();
    List<Row> rows = new ArrayList<>();
    for (RecordComponent each : record.getRecordComponents()) {
      Class<?> type = each.getType();
      boolean hasSection = RESULTS.containsKey(type) || type.getSimpleName().endsWith("Json");
      if (JsonKeys.isInlined(each) && hasSection && base.isEmpty()) {
        base = "All keys of " + link(type) + ", and:\n\n";
        addRows(inherited, each, false);
      } else if (!isDocument || !JsonOutput.TRAILING_KEYS.contains(each.getName())) {
        addRows(rows, each, false);
      }
    }
    rows.removeAll(inherited);
    return base + format(rows);
  }

  private void addRows(List<Row> rows, RecordComponent component, boolean isInOptional) {
    AnnotatedType type = component.getAnnotatedType();
    type = raw(type) == Supplier.class ? argument(type) : type;
    boolean isOptional = raw(type) == Optional.class;
    type = isOptional ? argument(type) : type;
    if (JsonKeys.isInlined(component)) {
      for (RecordComponent each : raw(type).getRecordComponents()) {
        addRows(rows, each, isInOptional || isOptional);
      }
      return;
    }
    String text =
        name(type)
            + (type.isAnnotationPresent(Nullable.class) ? ", or null" : "")
            + (isInOptional || isOptional ? ", or missing" : "");
    rows.add(new Row("`" + JsonKeys.key(component) + "`", text, comments.of(component)));
  }

  private String name(AnnotatedType annotated) {
    Class<?> type = raw(annotated);
    if (TEXTS.contains(type) || type.isEnum()) {
      return "text";
    } else if (NUMBERS.contains(type)) {
      return "number";
    } else if (type == boolean.class || type == Boolean.class) {
      return "boolean";
    } else if (type == JsonOutput.Verbatim.class) {
      return "document";
    } else if (type == Elements.class || Collection.class.isAssignableFrom(type)) {
      return "list of " + name(argument(annotated));
    }
    assertThat(type.isRecord()).as("%s has a JSON form", type).isTrue();
    return link(type);
  }

  private static Class<?> raw(AnnotatedType type) {
    return (Class<?>)
        (type.getType() instanceof ParameterizedType generic
            ? generic.getRawType()
            : type.getType());
  }

  private static AnnotatedType argument(AnnotatedType type) {
    return ((AnnotatedParameterizedType) type).getAnnotatedActualTypeArguments()[0];
  }

  /** Keys with the same type and description share a row. */
  private static String format(List<Row> keys) {
    Map<List<String>, List<String>> rows = new LinkedHashMap<>();
    for (Row each : keys) {
      rows.computeIfAbsent(List.of(each.type, each.description), _ -> new ArrayList<>())
          .add(each.keys);
    }
    boolean isDescribed = keys.stream().anyMatch(each -> !each.description.isEmpty());
    StringBuilder table =
        new StringBuilder(
            isDescribed
                ? "| key | type | description |\n|---|---|---|\n"
                : "| key | type |\n|---|---|\n");
    rows.forEach((cells, names) -> {
      table.append("| ").append(String.join(", ", names)).append(" | ").append(cells.getFirst());
      table.append(isDescribed ? (" | " + cells.getLast()).stripTrailing() : "").append(" |\n");
    });
    return table.toString();
  }
}
