import dojo.Env;
import dojo.Kata;
import dojo.Timer;
import java.util.ArrayList;
import java.util.List;

/** Each ask carries the worker's clock reading, and the grant brings it back. */
public class Node implements Kata<Node.Message> {
  private static final double TERM_MS = 1000;

  sealed interface Message {}

  record Ask(long request, double askedAt) implements Message {}

  record Grant(Ask ask, long token) implements Message {}

  record Busy(double waitMs) implements Message {}

  private final Env<Message> env;
  private final List<Long> waiting = new ArrayList<>();
  private long token;
  private double freeAt;
  private Timer timer;

  Node(Env<Message> env) {
    this.env = env;
    token = env.load(Long.class).orElse(0L);
    // A lease from before the crash may still be running.
    freeAt = token > 0 ? env.now() + TERM_MS : 0;
  }

  @Override
  public void acquire(long request) {
    waiting.add(request);
    if (waiting.size() == 1) {
      ask();
    }
  }

  @Override
  public void receive(long from, Message message) {
    if (message instanceof Ask ask) {
      lend(from, ask);
    } else if (message instanceof Grant grant && waiting.contains(grant.ask.request)) {
      take(grant);
    } else if (message instanceof Busy busy) {
      askIn(busy.waitMs);
    }
  }

  private void lend(long worker, Ask ask) {
    if (env.now() < freeAt) {
      env.send(worker, new Busy(freeAt - env.now()));
      return;
    }
    freeAt = env.now() + TERM_MS;
    env.save(++token);
    env.send(worker, new Grant(ask, token));
  }

  /** At worst, the server's clock is fast and this one is slow. */
  private void take(Grant grant) {
    double elapsedMs = env.now() - grant.ask.askedAt;
    long leftMs = (long) Math.floor(TERM_MS / 1.1 - elapsedMs / 0.9);
    if (leftMs >= 100) {
      waiting.forEach(request -> env.reply(request, List.of(grant.token, leftMs)));
      waiting.clear();
    }
  }

  private void askIn(double delayMs) {
    env.clearTimer(timer);
    timer = env.setTimer(delayMs, this::ask);
  }

  private void ask() {
    if (!waiting.isEmpty()) {
      env.send(env.groups().server().get(0), new Ask(waiting.get(0), env.now()));
      askIn(250);
    }
  }
}
