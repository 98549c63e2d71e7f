package io.lifeboat.console.architecture.canary.application;

import tools.jackson.databind.json.JsonMapper;

/** Wrong on purpose: has its own configuration of JSON. */
public final class BuildsAMapper {
  Object mapper() {
    return JsonMapper.builder().build();
  }
}
