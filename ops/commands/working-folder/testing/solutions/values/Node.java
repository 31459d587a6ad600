import dojo.Env;
import dojo.Kata;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/** Sends and saves awkward values, and throws unless they arrive as they left. */
public class Node implements Kata<Object> {
  enum Phase {
    IDLE,
    BUSY {}
  }

  record Key(int shard, Phase phase) {}

  record Box<T>(T value) {}

  record Named(String type, Object open, Optional<Key> key) {}

  record Numbers(long big, double odd, float single, short small, byte tiny, char letter) {}

  record Tables(Map<Long, Set<String>> byId, SortedMap<Phase, Key> sorted, Map<Key, Long> byKey) {}

  record Rows(long[][] grid, Deque<Integer> queue, Collection<Long> votes, Map<Long, Key> log) {}

  interface Other {
    record Key(String clash) {}
  }

  private static final Key KEY = new Key(3, Phase.BUSY);
  private static final List<Object> VALUES =
      Arrays.asList(
          null,
          "quote \" slash \\ tab \t zero \0 é 😀" + (char) 0xd800,
          7,
          7L,
          2.0,
          Phase.BUSY,
          new Other.Key("type"),
          new Box<>(new Box<>(List.of(1, 2L, 'c'))),
          new Named("t", Map.of("type", 1, KEY, Set.of(1.5f, true)), Optional.of(KEY)),
          new Named(null, new TreeSet<>(Set.of("b", "a")), Optional.empty()),
          new Numbers(Long.MIN_VALUE + 1, Double.NaN, 0.1f, (short) -2, (byte) 3, '"'),
          new Numbers(0, 1e300, Float.NEGATIVE_INFINITY, (short) 0, (byte) 0, 'a'),
          new Tables(
              Map.of(-1L, Set.of("x", "y", "z"), 2L, Set.of()),
              new TreeMap<>(Map.of(Phase.IDLE, KEY)),
              Collections.singletonMap(KEY, null)));

  private final Env<Object> env;

  Node(Env<Object> env) {
    this.env = env;
    Deque<Integer> queue = new ArrayDeque<>(List.of(4, 5));
    Map<Long, Key> log = new TreeMap<>(Map.of(5L, KEY));
    env.save(new Rows(new long[][] {{1, 2}, {}}, queue, new TreeSet<>(Set.of(9L)), log));
    Rows rows = env.load(Rows.class).orElseThrow();
    expect(Arrays.deepToString(rows.grid) + rows.queue, "[[1, 2], []][4, 5]");
    rows.votes.addAll(List.of(9L, 1L));
    rows.log.put(2L, KEY);
    expect(rows.votes + " " + rows.log.keySet(), "[1, 9] [2, 5]");
    env.send(env.id(), VALUES);
  }

  @Override
  public void read(long request) {}

  @Override
  public void write(long request, String value) {}

  @Override
  public void receive(long from, Object message) {
    expect(message, VALUES);
    System.out.printf("%s %s", "all", "arrived");
  }

  private static void expect(Object found, Object expected) {
    if (!expected.equals(found)) {
      throw new AssertionError(found + " is not " + expected);
    }
  }
}
