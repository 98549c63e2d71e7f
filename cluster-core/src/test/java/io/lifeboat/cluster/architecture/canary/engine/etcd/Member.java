package io.lifeboat.cluster.architecture.canary.engine.etcd;

/** Right: a class that only this engine may use. */
public final class Member {}
