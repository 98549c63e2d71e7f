import java.io.IOException;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.classfile.ClassTransform;
import java.lang.classfile.CodeBuilder;
import java.lang.classfile.CodeElement;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.classfile.instruction.NewObjectInstruction;
import java.lang.constant.ClassDesc;
import java.lang.constant.ConstantDescs;
import java.lang.constant.MethodTypeDesc;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;

/**
 * Copies the classes of Atomix's Raft and storage into this module, and redirects the calls by
 * which they would use the machine's clock, threads and random numbers, and flush its disk
 * (decision 40).
 *
 * <p>Arguments: the folder of the classes, then the jars.
 */
final class RedirectAtomix {
  private static final ClassDesc CALLS =
      ClassDesc.of("io.lifeboat.cluster.engine.atomix.RedirectedCalls");
  private static final ClassDesc CONTEXT =
      ClassDesc.of("io.lifeboat.cluster.engine.atomix.ExecutorContext");
  private static final String OWN_CONTEXT = "io/atomix/utils/concurrent/SingleThreadContext";

  /** The classes that are changed, and how many calls each has. */
  private static final Map<String, Integer> EXPECTED =
      Map.ofEntries(
          Map.entry("AbstractAppender", 4),
          Map.entry("CandidateRole", 1),
          Map.entry("DefaultRaftMember", 1),
          Map.entry("FileBytes", 1),
          Map.entry("FileChannelJournalSegmentWriter", 1),
          Map.entry("FollowerRole", 1),
          Map.entry("LeaderAppender", 8),
          Map.entry("LeaderAppender$TimestampedFuture", 1),
          Map.entry("LeaderRole", 10),
          Map.entry("MappedBytes", 1),
          Map.entry("MappedJournalSegmentWriter", 1),
          Map.entry("PassiveRole", 1),
          Map.entry("RaftClusterContext", 1),
          Map.entry("RaftContext", 3),
          Map.entry("RaftMemberContext", 3),
          Map.entry("RaftSession", 1),
          Map.entry("SegmentedJournal", 1));

  private static final Set<String> HASHED_WITH_CLASS = Set.of("DefaultRaftMember", "RaftSession");

  private final Map<String, Integer> found = new HashMap<>();

  void main(String[] arguments) throws IOException {
    for (String name : Arrays.copyOfRange(arguments, 1, arguments.length)) {
      try (JarFile jar = new JarFile(name)) {
        for (JarEntry entry : Collections.list(jar.entries())) {
          Path copy = Path.of(arguments[0], entry.getName());
          if (entry.getName().endsWith(".class")) {
            writeIfChanged(copy, redirect(jar.getInputStream(entry).readAllBytes()));
          } else if (entry.getName().endsWith("pom.properties")) {
            // It has the version, for people and for scanners of dependencies.
            writeIfChanged(copy, jar.getInputStream(entry).readAllBytes());
          }
        }
      }
    }
    if (!found.equals(EXPECTED)) {
      throw new IllegalStateException(
          "Atomix has other calls than expected: " + new TreeMap<>(found));
    }
  }

  private byte[] redirect(byte[] bytes) {
    ClassModel model = ClassFile.of().parse(bytes);
    String name = model.thisClass().asSymbol().displayName();
    if (!EXPECTED.containsKey(name)) {
      return bytes;
    }
    return ClassFile.of()
        .transformClass(
            model,
            ClassTransform.transformingMethodBodies((code, element) -> {
              if (redirect(name, code, element)) {
                found.merge(name, 1, Integer::sum);
              }
            }));
  }

  /** Writes an element or its replacement, and returns whether it is a redirected call. */
  private static boolean redirect(String owner, CodeBuilder code, CodeElement element) {
    if (element instanceof NewObjectInstruction created
        && created.className().name().equalsString(OWN_CONTEXT)) {
      code.new_(CONTEXT);
      return false;
    }
    if (!(element instanceof InvokeInstruction call)) {
      code.with(element);
      return false;
    }
    String method = call.name().stringValue();
    switch (call.owner().asInternalName() + "." + method) {
      case "java/lang/System.currentTimeMillis", "java/time/Instant.now" ->
          code.invokestatic(CALLS, method, call.typeSymbol());
      case "java/io/FileDescriptor.sync",
          "java/nio/MappedByteBuffer.force",
          "java/nio/channels/FileChannel.force" ->
          code.invokestatic(
              CALLS, method, call.typeSymbol().insertParameterTypes(0, call.owner().asSymbol()));
      case OWN_CONTEXT + ".<init>" -> code.invokespecial(CONTEXT, method, call.typeSymbol());
      case "java/util/Random.<init>" ->
          code.invokestatic(CALLS, "nextSeed", MethodTypeDesc.of(ConstantDescs.CD_long))
              .invokespecial(
                  call.owner().asSymbol(),
                  method,
                  MethodTypeDesc.of(ConstantDescs.CD_void, ConstantDescs.CD_long));
      case String called
          when called.equals("java/util/Objects.hash") && HASHED_WITH_CLASS.contains(owner) ->
          code.invokestatic(CALLS, method, call.typeSymbol());
      default -> {
        code.with(element);
        return false;
      }
    }
    return true;
  }

  /** A newer file would make Maven compile the modules that depend on this one again. */
  private static void writeIfChanged(Path file, byte[] bytes) throws IOException {
    if (!Files.exists(file) || !Arrays.equals(Files.readAllBytes(file), bytes)) {
      Files.createDirectories(file.getParent());
      Files.write(file, bytes);
    }
  }
}
