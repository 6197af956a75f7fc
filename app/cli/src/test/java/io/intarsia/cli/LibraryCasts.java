package io.intarsia.cli;

import java.lang.classfile.ClassModel;
import java.lang.classfile.CodeElement;
import java.lang.classfile.CodeModel;
import java.lang.classfile.Instruction;
import java.lang.classfile.MethodModel;
import java.lang.classfile.Opcode;
import java.lang.classfile.TypeKind;
import java.lang.classfile.instruction.FieldInstruction;
import java.lang.classfile.instruction.InvokeDynamicInstruction;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.classfile.instruction.LoadInstruction;
import java.lang.classfile.instruction.StackInstruction;
import java.lang.classfile.instruction.StoreInstruction;
import java.lang.classfile.instruction.TypeCheckInstruction;
import java.lang.constant.ClassDesc;
import java.lang.constant.ConstantDescs;
import java.lang.reflect.AccessFlag;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Finds casts and type tests of libraries, by following the type of the last reference pushed. */
final class LibraryCasts {
  /** Each is a subtype of those before it. */
  private static final List<String> NAMES =
      List.of(
          "io.intarsia.library.Library",
          "io.intarsia.library.LibraryServices",
          "io.intarsia.library.LocalServices",
          "io.intarsia.library.LocalLibrary");

  private static final List<ClassDesc> TYPES = NAMES.stream().map(ClassDesc::of).toList();

  /** Also stands for the result of a generic method, which the compiler casts by itself. */
  private static final ClassDesc UNKNOWN = ConstantDescs.CD_void;

  private final Map<Integer, ClassDesc> locals = new HashMap<>();
  private ClassDesc top = UNKNOWN;
  private boolean found;

  private LibraryCasts() {}

  /** The methods that have one, as {@code Class.method}. */
  static List<String> in(ClassModel model, Set<String> uses) {
    if (NAMES.stream().noneMatch(uses::contains)) {
      return List.of();
    }
    ClassDesc owner = model.thisClass().asSymbol();
    return model.methods().stream()
        .filter(method -> !method.flags().has(AccessFlag.BRIDGE))
        .filter(method -> new LibraryCasts().scan(owner, method))
        .map(method -> owner.displayName() + "." + method.methodName().stringValue())
        .toList();
  }

  private boolean scan(ClassDesc owner, MethodModel method) {
    int slot = 0;
    if (!method.flags().has(AccessFlag.STATIC)) {
      locals.put(slot++, owner);
    }
    for (ClassDesc parameter : method.methodTypeSymbol().parameterList()) {
      locals.put(slot, parameter);
      slot += TypeKind.from(parameter).slotSize();
    }
    for (CodeElement element : method.code().map(CodeModel::elementList).orElse(List.of())) {
      if (element instanceof Instruction instruction) {
        top = after(instruction);
      }
    }
    return found;
  }

  private ClassDesc after(Instruction instruction) {
    int rank = TYPES.indexOf(top);
    return switch (instruction) {
      case LoadInstruction load when load.typeKind() == TypeKind.REFERENCE ->
          locals.getOrDefault(load.slot(), UNKNOWN);
      case StoreInstruction store -> {
        locals.put(store.slot(), top);
        yield UNKNOWN;
      }
      case LoadInstruction _, StackInstruction _ -> top;
      case FieldInstruction field -> field.typeSymbol();
      case InvokeInstruction call when call.name().equalsString("requireNonNull") ->
          rank >= 0 ? top : UNKNOWN;
      case InvokeInstruction call -> {
        found |= rank >= 0 && call.owner().asSymbol().equals(ConstantDescs.CD_Class);
        ClassDesc result = call.typeSymbol().returnType();
        yield TYPES.contains(result) ? result : UNKNOWN;
      }
      case InvokeDynamicInstruction call -> {
        found |= rank >= 0 && call.name().equalsString("typeSwitch");
        yield UNKNOWN;
      }
      case TypeCheckInstruction check -> {
        int target = TYPES.indexOf(check.type().asSymbol());
        if (check.opcode() == Opcode.INSTANCEOF) {
          found |= rank >= 0 || target >= 0;
        } else {
          found |= rank >= 0 ? target < 0 || target > rank : target > 0 && !top.equals(UNKNOWN);
        }
        yield check.type().asSymbol();
      }
      default -> UNKNOWN;
    };
  }
}
