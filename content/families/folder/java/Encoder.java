package dojo;

import java.lang.reflect.Array;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;

/** Turns the learner's values into JSON, and refuses those that would not arrive as they left. */
final class Encoder {
  /** Above the judge's own limit, which has the better message. Only a cycle gets this far. */
  private static final int DEPTH_MAX = 200;

  private static final List<Class<?>> SCALARS =
      List.of(Long.class, Integer.class, Double.class, Float.class, Short.class, Byte.class);

  /** The kinds of container besides lists. The first that fits a value counts. */
  private static final List<Class<?>> KINDS =
      List.of(SortedSet.class, Set.class, Queue.class, SortedMap.class, Map.class, Optional.class);

  private final boolean isForJudge;
  private int depth;

  private Encoder(boolean isForJudge) {
    this.isForJudge = isForJudge;
  }

  /** A message or a saved state, with the tags that {@link Decoder} needs. */
  static String forNodes(Object value) {
    return Json.write(new Encoder(false).encode(value, Object.class));
  }

  /** A reply or an output, which has no tags. */
  static String forJudge(Object value) {
    return Json.write(new Encoder(true).encode(value, Object.class));
  }

  private Object encode(Object value, Type type) {
    if (value == null || value instanceof String || value instanceof Boolean) {
      return value;
    }
    if (++depth > DEPTH_MAX) {
      throw new IllegalArgumentException("This value contains itself, or is nested too deeply");
    }
    boolean needsTag = !isForJudge && Types.isOpen(Types.raw(type));
    Object json = needsTag ? withTag(value) : withoutTag(value, type);
    depth--;
    return json;
  }

  private Object withTag(Object value) {
    if (value instanceof Long) {
      return value;
    }
    Map<String, Object> members = new LinkedHashMap<>();
    if (value instanceof Record) {
      members.put(Types.TAG, tag(value.getClass(), value));
      return addParts(value, members);
    }
    if (value instanceof Enum) {
      members.put(Types.TAG, tag(value, value));
      return members;
    }
    Class<?> kind = kind(value);
    Object json = withoutTag(value, kind);
    if (kind == List.class) {
      return json;
    }
    members.put(Types.TAG, kind.getName());
    members.put("value", json);
    return members;
  }

  private Object withoutTag(Object value, Type type) {
    if (value instanceof Number number && SCALARS.contains(value.getClass())) {
      return isForJudge || Double.isFinite(number.doubleValue()) ? value : value.toString();
    } else if (value instanceof Record) {
      return addParts(value, new LinkedHashMap<>());
    } else if (value instanceof Enum<?> constant) {
      return constant.name();
    } else if (value instanceof Character) {
      return value.toString();
    } else if (value instanceof Optional<?> optional) {
      return encode(optional.orElse(null), Types.argument(type, 0));
    } else if (value instanceof Collection<?> items) {
      return encodeCollection(items, type);
    } else if (value instanceof Map<?, ?> map) {
      return encodeMap(map, type);
    } else if (value.getClass().isArray()) {
      List<Object> items = new ArrayList<>();
      for (int index = 0; index < Array.getLength(value); index++) {
        items.add(encode(Array.get(value, index), Types.raw(type).getComponentType()));
      }
      return items;
    }
    throw refusal(value.getClass().getName(), "Use a record, an enum, a collection or a number");
  }

  private Map<String, Object> addParts(Object value, Map<String, Object> members) {
    for (Types.Part part : Types.shape(value.getClass()).parts()) {
      String name = isForJudge ? part.field().getName() : part.name();
      try {
        members.put(name, encode(part.field().get(value), part.type()));
      } catch (IllegalAccessException impossible) {
        throw new IllegalStateException(impossible);
      }
    }
    return members;
  }

  /** It names its kind if the declared type would bring another, as Set would for a TreeSet. */
  private Object encodeCollection(Collection<?> items, Type type) {
    Object usual = Types.newCollection(Types.raw(type));
    boolean hasComparator =
        items instanceof PriorityQueue
            || items instanceof SortedSet<?> sorted && sorted.comparator() != null;
    if (!isForJudge && (usual == null || hasComparator)) {
      throw refusal(items.getClass().getName(), "Put its items into a List");
    }
    List<Object> encoded = new ArrayList<>(items.size());
    for (Object item : items) {
      encoded.add(encode(item, Types.argument(type, 0)));
    }
    if (items instanceof Set && isShuffled(items)) {
      encoded.sort(Comparator.comparing(Json::write));
    }
    Class<?> kind = kind(items);
    boolean isUsual = isForJudge || kind == List.class || kind.isInstance(usual);
    return isUsual ? encoded : Map.of(kind.getName(), encoded);
  }

  /** The same for a map, whose kind comes first in a list. */
  private Object encodeMap(Map<?, ?> map, Type type) {
    Object usual = Types.newMap(Types.raw(type));
    boolean hasComparator = map instanceof SortedMap<?, ?> sorted && sorted.comparator() != null;
    if (!isForJudge && (usual == null || hasComparator)) {
      throw refusal(map.getClass().getName(), "Declare it as a Map, and give it no comparator");
    }
    Type keyType = Types.argument(type, 0);
    List<List<Object>> pairs = new ArrayList<>(map.size());
    for (Map.Entry<?, ?> entry : map.entrySet()) {
      Object key = encode(entry.getKey(), keyType);
      pairs.add(Arrays.asList(key, encode(entry.getValue(), Types.argument(type, 1))));
    }
    if (isShuffled(map)) {
      pairs.sort(Comparator.comparing(Json::write));
    }
    Map<Object, Object> members = new LinkedHashMap<>();
    pairs.forEach(pair -> members.put(pair.get(0), pair.get(1)));
    if (isForJudge) {
      return members;
    }
    Object encoded = Types.isName(keyType) && !members.containsKey(null) ? members : pairs;
    return kind(map).isInstance(usual) ? encoded : List.of(kind(map).getName(), encoded);
  }

  private static Class<?> kind(Object value) {
    for (Class<?> kind : KINDS) {
      if (kind.isInstance(value) && !(value instanceof List)) {
        return kind;
      }
    }
    return value instanceof Collection ? List.class : value.getClass();
  }

  /** Set.of, Map.copyOf and their like have another order in each process. */
  private static boolean isShuffled(Object container) {
    return container.getClass().getName().startsWith("java.util.ImmutableCollections");
  }

  private static String tag(Object declared, Object value) {
    String tag = Types.tag(declared);
    if (tag == null) {
      throw refusal(value.getClass().getName(), "Use a record or an enum of your own");
    }
    return tag;
  }

  private static IllegalArgumentException refusal(String type, String advice) {
    return new IllegalArgumentException("Cannot send or save this " + type + ". " + advice);
  }
}
