package io.lifeboat.console.application.text;

import java.util.List;

/** A message with its arguments, not translated yet. Arguments may be texts themselves. */
public record Text(MessageKey key, List<Object> arguments) {
  public Text {
    arguments = List.copyOf(arguments);
  }

  public static Text of(MessageKey key, Object... arguments) {
    return new Text(key, List.of(arguments));
  }

  /** Whether the part is this text, or occurs in it. */
  public boolean contains(Text part) {
    return equals(part)
        || arguments.stream().anyMatch(each -> each instanceof Text inner && inner.contains(part));
  }

  /** This text with a capital first letter. */
  public Text capitalised() {
    return new Text(new Capitalised(key), arguments);
  }
}
