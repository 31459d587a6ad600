package dojo;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Reads and writes JSON as maps, lists, strings, longs, doubles, booleans and null. */
final class Json {
  private final String text;
  private int at;

  private Json(String text) {
    this.text = text;
  }

  /** Only the judge writes what this reads, so it is well formed and has no spaces. */
  static Object parse(String text) {
    return new Json(text).readValue();
  }

  static String write(Object value) {
    StringBuilder out = new StringBuilder();
    append(value, out);
    return out.toString();
  }

  private Object readValue() {
    return switch (text.charAt(at)) {
      case '"' -> readString();
      case '[' -> readList();
      case '{' -> readObject();
      default -> readWord();
    };
  }

  private List<Object> readList() {
    List<Object> items = new ArrayList<>();
    while (hasNextBefore(']')) {
      items.add(readValue());
    }
    return items;
  }

  private Map<String, Object> readObject() {
    Map<String, Object> members = new LinkedHashMap<>();
    while (hasNextBefore('}')) {
      String name = readString();
      at++;
      members.put(name, readValue());
    }
    return members;
  }

  /** Skips an opening bracket, a comma or the closing bracket. */
  private boolean hasNextBefore(char end) {
    if (text.charAt(at++) == end) {
      return false;
    }
    return text.charAt(at) != end || hasNextBefore(end);
  }

  private String readString() {
    StringBuilder out = new StringBuilder();
    at++;
    for (char unit = text.charAt(at++); unit != '"'; unit = text.charAt(at++)) {
      out.append(unit == '\\' ? readEscape() : unit);
    }
    return out.toString();
  }

  private char readEscape() {
    char letter = text.charAt(at++);
    if (letter == 'u') {
      at += 4;
      return (char) Integer.parseInt(text, at - 4, at, 16);
    }
    int known = "nrtbf".indexOf(letter);
    return known < 0 ? letter : "\n\r\t\b\f".charAt(known);
  }

  private Object readWord() {
    int start = at;
    while (at < text.length() && ",]}".indexOf(text.charAt(at)) < 0) {
      at++;
    }
    String word = text.substring(start, at);
    return switch (word) {
      case "null" -> null;
      case "true", "false" -> Boolean.valueOf(word);
      default -> parseNumber(word);
    };
  }

  private static Object parseNumber(String word) {
    if (word.indexOf('.') >= 0) {
      return Double.valueOf(word);
    }
    try {
      return Long.valueOf(word);
    } catch (NumberFormatException tooLarge) {
      return Double.valueOf(word);
    }
  }

  private static void append(Object value, StringBuilder out) {
    if (value instanceof String string) {
      appendString(string, out);
    } else if (value instanceof List<?> items) {
      appendList(items, out);
    } else if (value instanceof Map<?, ?> members) {
      appendObject(members, out);
    } else if (value instanceof Number number && !Double.isFinite(number.doubleValue())) {
      throw new IllegalArgumentException("The judge takes only finite numbers, not " + number);
    } else {
      out.append(value);
    }
  }

  private static void appendList(List<?> items, StringBuilder out) {
    String separator = "";
    out.append('[');
    for (Object item : items) {
      append(item, out.append(separator));
      separator = ",";
    }
    out.append(']');
  }

  private static void appendObject(Map<?, ?> members, StringBuilder out) {
    String separator = "";
    out.append('{');
    for (Map.Entry<?, ?> member : members.entrySet()) {
      appendString(String.valueOf(member.getKey()), out.append(separator));
      append(member.getValue(), out.append(':'));
      separator = ",";
    }
    out.append('}');
  }

  /** Escapes surrogates too, because UTF-8 would lose one that stands alone. */
  private static void appendString(String string, StringBuilder out) {
    out.append('"');
    for (int index = 0; index < string.length(); index++) {
      char unit = string.charAt(index);
      if (unit < ' ' || Character.isSurrogate(unit)) {
        out.append(String.format("\\u%04x", (int) unit));
      } else if (unit == '"' || unit == '\\') {
        out.append('\\').append(unit);
      } else {
        out.append(unit);
      }
    }
    out.append('"');
  }
}
