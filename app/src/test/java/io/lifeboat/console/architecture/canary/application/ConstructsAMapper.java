package io.lifeboat.console.architecture.canary.application;

import tools.jackson.databind.ObjectMapper;

/** Wrong on purpose: has its own configuration of JSON. */
public final class ConstructsAMapper {
  Object mapper() {
    return new ObjectMapper();
  }
}
