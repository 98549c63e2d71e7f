package io.lifeboat.console.cli.shell;

import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandleProxies;
import java.lang.invoke.MethodHandles;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Keeps Ctrl+C from ending this process. Windows sends it to every process of a console. */
final class InterruptSignal {
  private static final Logger log = LoggerFactory.getLogger(InterruptSignal.class);

  private InterruptSignal() {}

  /** It uses reflection, because the compiler's warning about this API cannot be suppressed. */
  static void handle(Runnable listener) {
    try {
      Class<?> signal = Class.forName("sun.misc.Signal");
      Class<?> handler = Class.forName("sun.misc.SignalHandler");
      MethodHandle run =
          MethodHandles.publicLookup().unreflect(Runnable.class.getMethod("run")).bindTo(listener);
      signal
          .getMethod("handle", signal, handler)
          .invoke(
              null,
              signal.getConstructor(String.class).newInstance("INT"),
              MethodHandleProxies.asInterfaceInstance(
                  handler, MethodHandles.dropArguments(run, 0, signal)));
    } catch (ReflectiveOperationException e) {
      log.warn("Ctrl+C will end the drill", e);
    }
  }
}
