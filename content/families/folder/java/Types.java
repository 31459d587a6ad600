package dojo;

import java.io.File;
import java.lang.reflect.Array;
import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.lang.reflect.GenericArrayType;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.LinkedList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;

/** What {@link Encoder} and {@link Decoder} must agree on about the learner's types. */
final class Types {
  /** The member that names a value's type, if its declaration leaves that open. */
  static final String TAG = "type";

  private static final ClassValue<Shape> SHAPES =
      new ClassValue<>() {
        @Override
        protected Shape computeValue(Class<?> type) {
          return readShape(type);
        }
      };

  /** Each record's class and each enum constant, by its tag, and the reverse. */
  private static final Map<String, Object> BY_TAG = new HashMap<>();

  private static final Map<Object, String> TAGS = new HashMap<>();

  private Types() {}

  /** A record's component, with its name in JSON. */
  record Part(String name, Field field, Type type) {}

  record Shape(List<Part> parts, Constructor<?> constructor) {}

  static Shape shape(Class<?> type) {
    return SHAPES.get(type);
  }

  /** Null unless the learner declared this record's class or this constant. */
  static String tag(Object declared) {
    return TAGS.get(declared);
  }

  static Object tagged(String tag) throws ClassNotFoundException {
    return BY_TAG.containsKey(tag) ? BY_TAG.get(tag) : Class.forName(tag);
  }

  /** Tags all of them at the start, because a replayed node receives what no node has sent. */
  static void tagClassesIn(File folder) throws ClassNotFoundException {
    Map<String, List<Object>> byName = new HashMap<>();
    for (Class<?> type : classesIn(folder, "")) {
      if (type.isRecord()) {
        byName.computeIfAbsent(type.getSimpleName(), name -> new ArrayList<>()).add(type);
      }
      for (Object constant : type.isEnum() ? type.getEnumConstants() : new Object[0]) {
        String ownName = ((Enum<?>) constant).name();
        byName.computeIfAbsent(ownName, name -> new ArrayList<>()).add(constant);
      }
    }
    for (Map.Entry<String, List<Object>> alike : byName.entrySet()) {
      for (Object declared : alike.getValue()) {
        String tag = alike.getValue().size() == 1 ? alike.getKey() : fullName(declared);
        BY_TAG.put(tag, declared);
        TAGS.put(declared, tag);
      }
    }
  }

  /** A type variable or a wildcard counts as Object. */
  static Class<?> raw(Type type) {
    if (type instanceof ParameterizedType generic) {
      return (Class<?>) generic.getRawType();
    }
    if (type instanceof GenericArrayType array) {
      return Array.newInstance(raw(array.getGenericComponentType()), 0).getClass();
    }
    return type instanceof Class<?> plain ? plain : Object.class;
  }

  static Type argument(Type type, int index) {
    return type instanceof ParameterizedType generic
        ? generic.getActualTypeArguments()[index]
        : Object.class;
  }

  /** Whether values of several types fit, as they do an interface for messages. */
  static boolean isOpen(Class<?> type) {
    if (Collection.class.isAssignableFrom(type) || Map.class.isAssignableFrom(type)) {
      return false;
    }
    return type.isInterface()
        || type == Object.class
        || type == Record.class
        || type == Enum.class
        || type == Number.class;
  }

  /** A map with such keys travels as an object, and any other as a list of pairs. */
  static boolean isName(Type key) {
    return key == String.class || key == Long.class || key == Integer.class || raw(key).isEnum();
  }

  /** Null if the type fits none of the collections whose order is fixed. */
  static Collection<Object> newCollection(Class<?> type) {
    if (type.isAssignableFrom(ArrayList.class)) {
      return new ArrayList<>();
    } else if (type.isAssignableFrom(LinkedHashSet.class)) {
      return new LinkedHashSet<>();
    } else if (type.isAssignableFrom(TreeSet.class)) {
      return new TreeSet<>();
    } else if (type.isAssignableFrom(ArrayDeque.class)) {
      return new ArrayDeque<>();
    }
    return type == LinkedList.class ? new LinkedList<>() : null;
  }

  /** Null if the type fits neither of the maps whose order is fixed. */
  static Map<Object, Object> newMap(Class<?> type) {
    if (type.isAssignableFrom(LinkedHashMap.class)) {
      return new LinkedHashMap<>();
    }
    return type.isAssignableFrom(TreeMap.class) ? new TreeMap<>() : null;
  }

  private static String fullName(Object declared) {
    return declared instanceof Enum<?> constant
        ? constant.getDeclaringClass().getName() + "." + constant.name()
        : ((Class<?>) declared).getName();
  }

  private static List<Class<?>> classesIn(File folder, String prefix)
      throws ClassNotFoundException {
    List<Class<?>> found = new ArrayList<>();
    for (File file : folder.listFiles()) {
      String name = prefix + file.getName();
      if (file.isDirectory() && !name.equals("dojo")) {
        found.addAll(classesIn(file, name + "."));
      } else if (name.endsWith(".class")) {
        String binaryName = name.substring(0, name.lastIndexOf('.'));
        found.add(Class.forName(binaryName, false, Types.class.getClassLoader()));
      }
    }
    return found;
  }

  private static Shape readShape(Class<?> type) {
    RecordComponent[] components = type.getRecordComponents();
    List<Part> parts = new ArrayList<>();
    Class<?>[] parameters = new Class<?>[components.length];
    try {
      for (RecordComponent component : components) {
        String name = component.getName();
        Field field = type.getDeclaredField(name);
        field.setAccessible(true);
        parameters[parts.size()] = component.getType();
        parts.add(new Part(name.equals(TAG) ? "#" + TAG : name, field, component.getGenericType()));
      }
      Constructor<?> constructor = type.getDeclaredConstructor(parameters);
      constructor.setAccessible(true);
      return new Shape(parts, constructor);
    } catch (ReflectiveOperationException impossible) {
      throw new IllegalStateException(impossible);
    }
  }
}
