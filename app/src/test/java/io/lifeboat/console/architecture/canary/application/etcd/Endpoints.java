package io.lifeboat.console.architecture.canary.application.etcd;

/** Right: a class that only this engine and its wiring may use. */
public record Endpoints() {}
