package io.lifeboat.console;

import static java.lang.constant.ConstantDescs.CD_Class;
import static java.lang.constant.ConstantDescs.CD_Object;
import static java.lang.constant.ConstantDescs.CD_String;
import static java.lang.constant.ConstantDescs.CD_void;

import com.sun.tools.attach.VirtualMachine;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassTransform;
import java.lang.classfile.CodeBuilder;
import java.lang.classfile.CodeElement;
import java.lang.classfile.CodeTransform;
import java.lang.classfile.MethodModel;
import java.lang.constant.ClassDesc;
import java.lang.constant.MethodTypeDesc;
import java.lang.instrument.ClassFileTransformer;
import java.lang.instrument.Instrumentation;
import java.lang.reflect.Field;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.ProtectionDomain;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.jar.Attributes;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import org.jspecify.annotations.Nullable;

/**
 * Tells a listener before this process deletes, replaces, renames or truncates a file, also inside
 * the engine. It is an agent that adds a call to the start of some methods of the JDK.
 */
public final class FileCalls implements ClassFileTransformer {
  /** What is about to happen to a file. */
  enum Change {
    DELETED,
    REPLACED,
    RENAMED,
    TRUNCATED
  }

  /** A method, and the instructions that load its file. */
  private record Call(String owner, String method, Change change, Consumer<CodeBuilder> file) {}

  private static final String FILES = "java/nio/file/Files";
  private static final String FILE = "java/io/File";
  private static final String CHANNEL = "sun/nio/ch/FileChannelImpl";
  private static final String RANDOM_ACCESS = "java/io/RandomAccessFile";

  private static final List<Call> CALLS =
      List.of(
          new Call(FILES, "delete", Change.DELETED, code -> code.aload(0)),
          new Call(FILES, "deleteIfExists", Change.DELETED, code -> code.aload(0)),
          new Call(FILES, "move", Change.RENAMED, code -> code.aload(0)),
          new Call(FILES, "move", Change.REPLACED, code -> code.aload(1)),
          new Call(FILES, "write", Change.TRUNCATED, code -> code.aload(0)),
          new Call(FILE, "delete", Change.DELETED, code -> code.aload(0)),
          new Call(FILE, "renameTo", Change.REPLACED, code -> code.aload(1)),
          new Call(CHANNEL, "truncate", Change.TRUNCATED, path(CHANNEL)),
          new Call(RANDOM_ACCESS, "setLength", Change.TRUNCATED, path(RANDOM_ACCESS)));

  private static volatile @Nullable BiConsumer<Change, Object> listener;
  private static boolean attached;

  /** What the changed methods call. */
  public static final BiConsumer<String, @Nullable Object> ENTRANCE =
      (change, file) -> {
        BiConsumer<Change, Object> now = listener;
        if (now != null && file != null) {
          now.accept(Change.valueOf(change), file);
        }
      };

  private static Consumer<CodeBuilder> path(String owner) {
    return code -> code.aload(0).getfield(ClassDesc.ofInternalName(owner), "path", CD_String);
  }

  static synchronized void listen(BiConsumer<Change, Object> next) throws Exception {
    if (!attached) {
      attach();
      attached = true;
    }
    listener = next;
  }

  static void stopListening() {
    listener = null;
  }

  private static void attach() throws Exception {
    Manifest manifest = new Manifest();
    manifest.getMainAttributes().put(Attributes.Name.MANIFEST_VERSION, "1.0");
    manifest.getMainAttributes().putValue("Agent-Class", FileCalls.class.getName());
    manifest.getMainAttributes().putValue("Can-Retransform-Classes", "true");
    Path agent = Files.createTempFile("agent", ".jar");
    agent.toFile().deleteOnExit();
    new JarOutputStream(Files.newOutputStream(agent), manifest).close();
    VirtualMachine self = VirtualMachine.attach(Long.toString(ProcessHandle.current().pid()));
    try {
      self.loadAgent(agent.toString());
    } finally {
      self.detach();
    }
  }

  /** Called by the JVM. */
  public static void agentmain(String arguments, Instrumentation instrumentation) throws Exception {
    instrumentation.addTransformer(new FileCalls(), true);
    for (String owner : List.of(FILES, FILE, CHANNEL, RANDOM_ACCESS)) {
      instrumentation.retransformClasses(Class.forName(owner.replace('/', '.')));
    }
  }

  @Override
  public byte @Nullable [] transform(
      @Nullable ClassLoader loader,
      String name,
      @Nullable Class<?> changed,
      ProtectionDomain domain,
      byte[] bytes) {
    if (changed == null) {
      return null;
    }
    byte[] result = bytes;
    for (Call call : CALLS) {
      if (call.owner().equals(name)) {
        result = ClassFile.of().transformClass(ClassFile.of().parse(result), telling(call));
      }
    }
    return result;
  }

  private static ClassTransform telling(Call call) {
    return ClassTransform.transformingMethodBodies(
        method -> isWatched(method, call),
        new CodeTransform() {
          @Override
          public void atStart(CodeBuilder code) {
            tell(code, call);
          }

          @Override
          public void accept(CodeBuilder code, CodeElement element) {
            code.with(element);
          }
        });
  }

  private static boolean isWatched(MethodModel method, Call call) {
    return method.methodName().equalsString(call.method());
  }

  /**
   * The JDK cannot name a class of ours, so it gets the listener from the system's class loader.
   */
  private static void tell(CodeBuilder code, Call call) {
    ClassDesc loader = ClassDesc.of(ClassLoader.class.getName());
    ClassDesc field = ClassDesc.of(Field.class.getName());
    ClassDesc consumer = ClassDesc.of(BiConsumer.class.getName());
    code.invokestatic(loader, "getSystemClassLoader", MethodTypeDesc.of(loader))
        .ldc(FileCalls.class.getName())
        .invokevirtual(loader, "loadClass", MethodTypeDesc.of(CD_Class, CD_String))
        .ldc("ENTRANCE")
        .invokevirtual(CD_Class, "getField", MethodTypeDesc.of(field, CD_String))
        .aconst_null()
        .invokevirtual(field, "get", MethodTypeDesc.of(CD_Object, CD_Object))
        .checkcast(consumer)
        .ldc(call.change().name());
    call.file().accept(code);
    code.invokeinterface(consumer, "accept", MethodTypeDesc.of(CD_void, CD_Object, CD_Object));
  }
}
