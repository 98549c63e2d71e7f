package io.lifeboat.cluster.model;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * How a member of an external engine is reached and started.
 *
 * @param id in hexadecimal, as the engine's tools print it; null if the node is not known as a
 *     member
 * @param folder the name of its data directory in that of the cluster
 * @param flags those that it has in addition to the usual ones
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record MemberSettings(
    NodeId node,
    @Nullable String id,
    String clientUrl,
    String peerUrl,
    String folder,
    List<String> flags) {
  public MemberSettings {
    flags = List.copyOf(flags);
  }
}
