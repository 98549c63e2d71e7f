package io.lifeboat.console.cli.common;

import io.lifeboat.cluster.text.JsonMappers;

/** Writes results as JSON, with fields in the order of the record components. */
public final class JsonOutput {

  private JsonOutput() {}

  public static String of(Object result) {
    return JsonMappers.INDENTED.writeValueAsString(result);
  }
}
