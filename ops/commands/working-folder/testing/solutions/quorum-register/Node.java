import dojo.Env;
import dojo.Kata;
import dojo.Timer;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/** Two phases per request: it asks a majority for the newest copy, and stores one on a majority. */
public class Node implements Kata<Node.Message> {
  record Copy(String value, long counter, long tieBreak) {
    boolean isNewerThan(Copy other) {
      return counter != other.counter ? counter > other.counter : tieBreak > other.tieBreak;
    }
  }

  sealed interface Message {}

  record Query(long request) implements Message {}

  record Found(long request, Copy copy) implements Message {}

  record Store(long request, Copy copy) implements Message {}

  record Stored(long request) implements Message {}

  private static class Operation {
    final Set<Long> heard = new HashSet<>();
    long request;
    String written;
    boolean isStoring;
    Copy copy;
    Timer timer;
  }

  private final Env<Message> env;
  private final Map<Long, Operation> open = new HashMap<>();
  private Copy copy;

  Node(Env<Message> env) {
    this.env = env;
    copy = env.load(Copy.class).orElse(new Copy(null, 0, 0));
  }

  @Override
  public void read(long request) {
    write(request, null);
  }

  @Override
  public void write(long request, String value) {
    Operation operation = new Operation();
    operation.request = request;
    operation.written = value;
    operation.copy = copy;
    open.put(request, operation);
    proceed(operation);
  }

  @Override
  public void receive(long from, Message message) {
    if (message instanceof Query query) {
      env.send(from, new Found(query.request, copy));
    } else if (message instanceof Store store) {
      keep(store.copy);
      env.send(from, new Stored(store.request));
    } else if (message instanceof Found found) {
      Operation operation = open.get(found.request);
      if (operation != null && !operation.isStoring) {
        operation.copy = found.copy.isNewerThan(operation.copy) ? found.copy : operation.copy;
        hear(from, operation);
      }
    } else if (message instanceof Stored stored && open.containsKey(stored.request)) {
      hear(from, open.get(stored.request));
    }
  }

  private void hear(long peer, Operation operation) {
    operation.heard.add(peer);
    if (hasMajority(operation)) {
      proceed(operation);
    }
  }

  private boolean hasMajority(Operation operation) {
    return 2 * (operation.heard.size() + 1) > env.peers().size() + 1;
  }

  private void proceed(Operation operation) {
    env.clearTimer(operation.timer);
    if (!hasMajority(operation)) {
      ask(operation);
    } else if (operation.isStoring) {
      open.remove(operation.request);
      env.reply(operation.request, operation.written == null ? operation.copy.value : null);
    } else {
      if (operation.written != null) {
        operation.copy = new Copy(operation.written, operation.copy.counter + 1, operation.request);
      }
      operation.isStoring = true;
      operation.heard.clear();
      keep(operation.copy);
      proceed(operation);
    }
  }

  private void ask(Operation operation) {
    long id = operation.request;
    Message question = operation.isStoring ? new Store(id, operation.copy) : new Query(id);
    for (long peer : env.peers()) {
      if (!operation.heard.contains(peer)) {
        env.send(peer, question);
      }
    }
    operation.timer = env.setTimer(250, () -> ask(operation));
  }

  private void keep(Copy other) {
    if (other.isNewerThan(copy)) {
      copy = other;
      env.save(copy);
    }
  }
}
