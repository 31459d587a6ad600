package dojo;

import java.lang.reflect.Constructor;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** One node from its start to its crash: the part of {@link Env} that no kata changes. */
final class Life {
  private final Wire wire;
  private final boolean isWatched;
  private final Map<Long, Runnable> timers = new HashMap<>();
  private final StringBuilder unfinishedLine = new StringBuilder();
  private Kata<Object> node;
  private Map<?, ?> constants;
  private double clockMs;
  private long calls;
  private long lastTimer;

  /** Only a watched life can appear in a verdict, so no other reports its lines or output. */
  Life(Wire wire, boolean isWatched) {
    this.wire = wire;
    this.isWatched = isWatched;
  }

  /** Handles a frame of the kind "invoke" or "timer". */
  void handle(List<?> frame) throws ReflectiveOperationException {
    clockMs = ((Number) frame.get(2)).doubleValue();
    if (frame.get(0).equals("timer")) {
      timers.remove(frame.get(3)).run();
      return;
    }
    String name = (String) frame.get(4);
    List<?> given = (List<?>) Json.parse((String) frame.get(5));
    if (name.equals("Node")) {
      constants = (Map<?, ?>) given.get(0);
      node = newNode();
    } else if (name.equals("receive")) {
      node.receive((Long) given.get(0), Decoder.decode(given.get(1), Object.class));
    } else {
      Binding.invoke(node, name, given);
    }
  }

  /** An operation's argument or a constant, as the contract types it. */
  static <T> T one(Object json, Class<T> type) {
    return type.cast(Decoder.scalar(json, type));
  }

  /** The same for a list, which is new. */
  static <T> List<T> many(Object json, Class<T> type) {
    if (json == null) {
      return null;
    }
    List<T> items = new ArrayList<>();
    ((List<?>) json).forEach(item -> items.add(one(item, type)));
    return items;
  }

  long id() {
    return (Long) constants.get("id");
  }

  List<Long> peers() {
    return many(constants.get("peers"), Long.class);
  }

  List<Long> group(String name) {
    return many(((Map<?, ?>) constants.get("groups")).get(name), Long.class);
  }

  double now() {
    return ((Number) constants.get("now")).doubleValue() + clockMs;
  }

  double random() {
    return ((Number) wire.ask("random")).doubleValue();
  }

  void send(long to, Object message) {
    call(null, "send", Long.toString(to), Encoder.forNodes(message));
  }

  /** Hands the judge a reply or an output. */
  void tell(String name, Object... values) {
    call(null, name, Arrays.stream(values).map(Encoder::forJudge).toArray());
  }

  void save(Object state) {
    call("disk", "save", Encoder.forNodes(state));
  }

  <T> Optional<T> load(Class<T> type) {
    Object saved = Json.parse((String) wire.ask("ask", "disk", "load"));
    try {
      return Optional.ofNullable(type.cast(Decoder.decode(saved, Object.class)));
    } catch (ReflectiveOperationException cause) {
      throw new IllegalStateException("Cannot rebuild the saved state: " + cause.getCause(), cause);
    }
  }

  Timer setTimer(double milliseconds, Runnable callback) {
    tellLine();
    wire.tell("setTimer", ++lastTimer, milliseconds);
    timers.put(lastTimer, callback);
    return new Timer(lastTimer);
  }

  void clearTimer(Timer timer) {
    if (timer != null && timers.remove(timer.id) != null) {
      wire.tell("clearTimer", timer.id);
    }
  }

  void print(String text) {
    if (!isWatched) {
      return;
    }
    int end = text.lastIndexOf('\n');
    if (end >= 0) {
      wire.tell("print", unfinishedLine + text.substring(0, end));
      unfinishedLine.setLength(0);
    }
    unfinishedLine.append(text, end + 1, text.length());
  }

  /** The judge takes only whole lines, so an event's end also ends its last. */
  void endOutput() {
    if (unfinishedLine.length() > 0) {
      print("\n");
    }
  }

  private void call(String holder, String name, Object... arguments) {
    List<Object> frame = new ArrayList<>(Arrays.asList("call", ++calls, holder, name));
    frame.addAll(Arrays.asList(arguments));
    tellLine();
    wire.tell(frame.toArray());
  }

  private void tellLine() {
    if (isWatched) {
      Main.findLine(new Throwable().getStackTrace()).ifPresent(line -> wire.tell("line", line));
    }
  }

  @SuppressWarnings("unchecked")
  private Kata<Object> newNode() throws ReflectiveOperationException {
    return (Kata<Object>) findConstructor().newInstance(new Env<>(this));
  }

  /** A package cannot name a class that has none, so this finds Node by reflection. */
  static Constructor<?> findConstructor() throws ClassNotFoundException, NoSuchMethodException {
    Constructor<?> constructor = Class.forName("Node").getDeclaredConstructor(Env.class);
    constructor.setAccessible(true);
    return constructor;
  }
}
