package io.lifeboat.console.ui.kit.control;

import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A value created on first use, so that hidden views do not delay the window. Confined to the
 * JavaFX thread.
 *
 * @param <T> the type of the value
 */
public final class Lazy<T> implements Supplier<T> {
  private final Supplier<? extends T> maker;
  private @Nullable T made;

  public Lazy(Supplier<? extends T> maker) {
    this.maker = maker;
  }

  @Override
  public T get() {
    T known = made;
    if (known == null) {
      known = maker.get();
      made = known;
    }
    return known;
  }

  /** The value, or empty if it has not been created. */
  public Optional<T> ifCreated() {
    return Optional.ofNullable(made);
  }
}
