package dojo;

import java.lang.reflect.Array;
import java.lang.reflect.Type;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Rebuilds the values that {@link Encoder} wrote. */
final class Decoder {
  private Decoder() {}

  static Object decode(Object json, Type type) throws ReflectiveOperationException {
    Class<?> raw = Types.raw(type);
    if (raw == Optional.class) {
      return Optional.ofNullable(decode(json, Types.argument(type, 0)));
    } else if (json == null) {
      return null;
    } else if (Types.isOpen(raw)) {
      return decodeOpen(json);
    } else if (raw.isRecord()) {
      return decodeRecord((Map<?, ?>) json, raw);
    } else if (raw.isEnum()) {
      return findConstant(json, raw);
    } else if (raw.isArray()) {
      return decodeArray((List<?>) json, raw.getComponentType());
    } else if (Map.class.isAssignableFrom(raw)) {
      return decodeMap(json, raw, type);
    } else if (Collection.class.isAssignableFrom(raw)) {
      return decodeCollection(json, raw, Types.argument(type, 0));
    }
    return scalar(json, raw);
  }

  /** A number may have travelled as a map's key, or as the word for one that is not finite. */
  static Object scalar(Object json, Class<?> type) {
    if (json == null) {
      return null;
    } else if (type == long.class || type == Long.class) {
      return json instanceof Long ? json : Long.valueOf(json.toString());
    } else if (type == int.class || type == Integer.class) {
      return Integer.valueOf(json.toString());
    } else if (type == double.class || type == Double.class) {
      return Double.valueOf(json.toString());
    } else if (type == float.class || type == Float.class) {
      return Float.valueOf(json.toString());
    } else if (type == short.class || type == Short.class) {
      return Short.valueOf(json.toString());
    } else if (type == byte.class || type == Byte.class) {
      return Byte.valueOf(json.toString());
    } else if (type == char.class || type == Character.class) {
      return json.toString().charAt(0);
    }
    return json;
  }

  private static Object decodeOpen(Object json) throws ReflectiveOperationException {
    if (!(json instanceof Map<?, ?> members)) {
      return json instanceof List ? decode(json, List.class) : json;
    }
    Object declared = Types.tagged((String) members.get(Types.TAG));
    if (!(declared instanceof Class<?> type)) {
      return declared;
    }
    return type.isRecord() ? decodeRecord(members, type) : decode(members.get("value"), type);
  }

  private static Object decodeRecord(Map<?, ?> members, Class<?> type)
      throws ReflectiveOperationException {
    Types.Shape shape = Types.shape(type);
    Object[] values = new Object[shape.parts().size()];
    for (int index = 0; index < values.length; index++) {
      Types.Part part = shape.parts().get(index);
      values[index] = decode(members.get(part.name()), part.type());
    }
    return shape.constructor().newInstance(values);
  }

  private static Object findConstant(Object name, Class<?> type) {
    for (Object constant : type.getEnumConstants()) {
      if (((Enum<?>) constant).name().equals(name)) {
        return constant;
      }
    }
    throw new IllegalArgumentException(type.getName() + " has no constant " + name);
  }

  private static Object decodeArray(List<?> items, Class<?> itemType)
      throws ReflectiveOperationException {
    Object array = Array.newInstance(itemType, items.size());
    for (int index = 0; index < items.size(); index++) {
      Array.set(array, index, decode(items.get(index), itemType));
    }
    return array;
  }

  private static Object decodeCollection(Object json, Class<?> kind, Type itemType)
      throws ReflectiveOperationException {
    if (json instanceof Map<?, ?> named) {
      String name = (String) named.keySet().iterator().next();
      return decodeCollection(named.get(name), Class.forName(name), itemType);
    }
    Collection<Object> all = Types.newCollection(kind);
    for (Object item : (List<?>) json) {
      all.add(decode(item, itemType));
    }
    return all;
  }

  private static Object decodeMap(Object json, Class<?> kind, Type type)
      throws ReflectiveOperationException {
    if (json instanceof List<?> named && !named.isEmpty() && named.get(0) instanceof String name) {
      return decodeMap(named.get(1), Class.forName(name), type);
    }
    Map<Object, Object> map = Types.newMap(kind);
    Type keyType = Types.argument(type, 0);
    Type valueType = Types.argument(type, 1);
    if (json instanceof Map<?, ?> members) {
      for (Map.Entry<?, ?> member : members.entrySet()) {
        map.put(decode(member.getKey(), keyType), decode(member.getValue(), valueType));
      }
    } else {
      for (Object item : (List<?>) json) {
        List<?> pair = (List<?>) item;
        map.put(decode(pair.get(0), keyType), decode(pair.get(1), valueType));
      }
    }
    return map;
  }
}
