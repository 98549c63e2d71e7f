package io.lifeboat.console.application.text;

import io.lifeboat.cluster.model.NodeId;

/** An argument of a message that is shown as the name of this node's site. */
public record SiteOf(NodeId node) {}
