package io.lifeboat.console.architecture.canary.ui.side.node;

import io.lifeboat.console.architecture.canary.application.text.EtcdKeys;

/** Wrong on purpose: a shared view that uses the messages of one engine. */
public record QuotesEtcd(EtcdKeys keys) {}
