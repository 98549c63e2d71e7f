package io.lifeboat.cluster.model;

import java.util.AbstractMap;
import java.util.AbstractSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * An immutable map from links to values, in the order of the links. It needs no hashing, because
 * traffic is counted on all links several times a second.
 */
public final class LinkMap<V> extends AbstractMap<Link, V> {
  private static final int ENDPOINTS = 10;
  private static final Link[] LINKS = new Link[ENDPOINTS * ENDPOINTS];
  private static final LinkMap<?> EMPTY = new Builder<>().build();

  static {
    for (int place = 0; place < LINKS.length; place++) {
      LINKS[place] =
          new Link(NodeId.endpoint(place / ENDPOINTS), NodeId.endpoint(place % ENDPOINTS));
    }
  }

  private final @Nullable Object[] values;
  private final List<Link> links;

  private LinkMap(@Nullable Object[] values, List<Link> links) {
    this.values = values;
    this.links = links;
  }

  /** Collects the entries of one map. It must not be used after {@link #build}. */
  public static final class Builder<V> {
    private final @Nullable Object[] values = new @Nullable Object[ENDPOINTS * ENDPOINTS];
    private int size;

    public void put(Link link, V value) {
      int place = indexOf(link);
      size += values[place] == null ? 1 : 0;
      values[place] = Objects.requireNonNull(value);
    }

    @SuppressWarnings("unchecked") // Only values of this type are added.
    public @Nullable V get(Link link) {
      return (V) values[indexOf(link)];
    }

    public LinkMap<V> build() {
      Link[] links = new Link[size];
      int found = 0;
      for (int place = 0; found < size; place++) {
        if (values[place] != null) {
          links[found++] = LINKS[place];
        }
      }
      return new LinkMap<>(values, List.of(links));
    }
  }

  @SuppressWarnings("unchecked") // It is empty, so the type does not matter.
  public static <V> LinkMap<V> empty() {
    return (LinkMap<V>) EMPTY;
  }

  public static <V> LinkMap<V> copyOf(Map<Link, V> map) {
    if (map instanceof LinkMap<V> same) {
      return same;
    }
    Builder<V> builder = new Builder<>();
    map.forEach(builder::put);
    return builder.build();
  }

  private static int indexOf(Link link) {
    return link.from().number() * ENDPOINTS + link.to().number();
  }

  /** The keys in order. */
  public List<Link> links() {
    return links;
  }

  @Override
  @SuppressWarnings("unchecked") // Only values of this type are added.
  public @Nullable V get(@Nullable Object key) {
    return key instanceof Link link ? (V) values[indexOf(link)] : null;
  }

  @Override
  public boolean containsKey(@Nullable Object key) {
    return get(key) != null;
  }

  @Override
  public Set<Entry<Link, V>> entrySet() {
    return new AbstractSet<>() {
      @Override
      public int size() {
        return links.size();
      }

      @Override
      public Iterator<Entry<Link, V>> iterator() {
        return links.stream()
            .map(link -> Map.entry(link, Objects.requireNonNull(get(link))))
            .iterator();
      }
    };
  }
}
