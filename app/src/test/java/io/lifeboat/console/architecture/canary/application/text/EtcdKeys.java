package io.lifeboat.console.architecture.canary.application.text;

/** Right: it stands for the generated keys of the engine's messages. */
public record EtcdKeys() {}
