package io.lifeboat.console.gui;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.scenario.effect.impl.ImagePool;
import com.sun.scenario.effect.impl.Renderer;
import io.lifeboat.cluster.model.NodeId;
import java.lang.reflect.Field;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Each drill and each round of a booth has a new console, so a closed one must leave nothing. */
class CachedImagesTest extends GuiTest {
  @Test
  void stoppedWindowReturnsItsCachedImages() throws Exception {
    Set<Object> earlier = imagesInUse();
    open(new ScriptedCluster(5, true), 1440, 900);
    awaitLeader(NodeId.of(1));
    onFx(() -> stage().getScene().snapshot(null));
    assertThat(imagesInUse()).anyMatch(image -> !earlier.contains(image));

    onFx(() -> {
      console().window().stop();
      return stage().getScene().snapshot(null);
    });

    assertThat(imagesInUse()).isSubsetOf(earlier);
  }

  /** Relies on internals of JavaFX: check again at each JavaFX update. */
  private static Set<Object> imagesInUse() throws ReflectiveOperationException {
    Set<Object> images = new HashSet<>();
    for (Object renderer : ((Map<?, ?>) read(Renderer.class, "rendererMap", null)).values()) {
      Object pool = read(Renderer.class, "imagePool", renderer);
      synchronized (pool) {
        images.addAll((List<?>) read(ImagePool.class, "locked", pool));
      }
    }
    return images;
  }

  private static Object read(Class<?> type, String name, Object owner)
      throws ReflectiveOperationException {
    Field field = type.getDeclaredField(name);
    field.setAccessible(true);
    return field.get(owner);
  }
}
