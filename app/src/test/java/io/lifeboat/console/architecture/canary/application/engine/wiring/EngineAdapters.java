package io.lifeboat.console.architecture.canary.application.engine.wiring;

import io.lifeboat.console.architecture.canary.application.etcd.Endpoints;

/** Right: the class that connects the engine. */
public record EngineAdapters(Endpoints endpoints) {}
