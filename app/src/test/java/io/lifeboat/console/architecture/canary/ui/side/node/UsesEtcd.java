package io.lifeboat.console.architecture.canary.ui.side.node;

import io.lifeboat.console.architecture.canary.application.etcd.Endpoints;

/** Wrong on purpose: a shared view that uses a class of one engine. */
public record UsesEtcd(Endpoints endpoints) {}
