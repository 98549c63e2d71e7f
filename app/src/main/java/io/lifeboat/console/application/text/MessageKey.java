package io.lifeboat.console.application.text;

/**
 * The key of a message. The build generates an enum that implements this interface for each bundle.
 * For example, the constant {@code NODE_KILLED} of the bundle {@code facts} is the key {@code
 * node-killed} in {@code facts.properties} and its translations.
 */
public interface MessageKey {
  /** The name of the resource bundle, such as "facts" or "ui". */
  String bundle();

  String name();

  default String key() {
    return name().toLowerCase(java.util.Locale.ROOT).replace('_', '-');
  }
}
