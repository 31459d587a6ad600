import dojo.Env;
import dojo.Kata;
import java.util.List;

/** Sends each request to itself, and then hands it on unchanged. */
public class Node implements Kata<Record> {
  record Scalars(String text, long integer, double number, boolean truth) {}

  record Others(Object json, List<String> texts, Long integer, List<Double> numbers) {}

  record Empty(boolean isFirst) {}

  private final Env<Record> env;

  Node(Env<Record> env) {
    this.env = env;
  }

  @Override
  public void from(String text, long integer, double number, boolean truth) {
    env.send(env.id(), new Scalars(text, integer, number, truth));
  }

  @Override
  public void list(Object json, List<String> texts, Long integer, List<Double> numbers) {
    env.send(env.id(), new Others(json, texts, integer, numbers));
  }

  @Override
  public void getID() {
    env.send(env.id(), new Empty(true));
  }

  @Override
  public void getId() {
    env.send(env.id(), new Empty(false));
  }

  @Override
  public void receive(long from, Record message) {
    if (message instanceof Scalars got) {
      env.new_(got.text, got.integer, got.number, got.truth);
    } else if (message instanceof Others got) {
      env.save_(got.json, got.texts, got.integer, got.numbers);
    } else if (message.equals(new Empty(true))) {
      env.setTIMER();
    } else {
      env.env();
    }
  }
}
