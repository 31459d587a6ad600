import dojo.Env;
import dojo.Kata;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The coordinator deals out a phase's tasks, and passes each overdue one to the next worker. */
public class Node implements Kata<Node.Message> {
  enum Phase {
    MAP,
    REDUCE
  }

  record Id(String job, Phase phase, int index) {}

  sealed interface Message {}

  record MapTask(Id id, String text) implements Message {}

  record ReduceTask(Id id, String word, List<Long> amounts) implements Message {}

  record Result(Id id, Map<String, Long> counts) implements Message {}

  private record Job(
      long request, List<String> words, Phase phase, int tasks, Map<Integer, Result> results) {}

  private final Env<Message> env;
  private final Map<String, Job> jobs = new HashMap<>();

  Node(Env<Message> env) {
    this.env = env;
  }

  @Override
  public void job(long request, String name, List<String> texts, List<String> words) {
    jobs.put(name, new Job(request, words, Phase.MAP, texts.size(), new TreeMap<>()));
    for (int index = 0; index < texts.size(); index++) {
      Id id = new Id(name, Phase.MAP, index);
      assign(id, new MapTask(id, texts.get(index)), index);
    }
  }

  @Override
  public void receive(long from, Message message) {
    if (message instanceof MapTask task) {
      Map<String, Long> counts = new TreeMap<>();
      for (String word : task.text.split(" ")) {
        counts.merge(word, 1L, Long::sum);
      }
      env.mapped(task.id.job, task.id.index, counts);
      env.send(from, new Result(task.id, counts));
    } else if (message instanceof ReduceTask task) {
      long total = task.amounts.stream().mapToLong(Long::longValue).sum();
      env.reduced(task.id.job, task.id.index, total);
      env.send(from, new Result(task.id, Map.of(task.word, total)));
    } else if (message instanceof Result result && isAwaited(result.id)) {
      collect(jobs.get(result.id.job), result);
    }
  }

  private boolean isAwaited(Id id) {
    Job job = jobs.get(id.job);
    return job != null && job.phase == id.phase && !job.results.containsKey(id.index);
  }

  private void assign(Id id, Message task, int turn) {
    if (isAwaited(id)) {
      List<Long> workers = env.groups().workers();
      env.send(workers.get(turn % workers.size()), task);
      env.setTimer(250, () -> assign(id, task, turn + 1));
    }
  }

  private void collect(Job job, Result result) {
    job.results.put(result.id.index, result);
    if (job.results.size() < job.tasks) {
      return;
    }
    if (job.phase == Phase.MAP) {
      beginReduces(result.id.job, job);
      return;
    }
    Map<String, Long> totals = new TreeMap<>();
    job.results.values().forEach(one -> totals.putAll(one.counts));
    env.reply(jobs.remove(result.id.job).request, totals);
  }

  private void beginReduces(String name, Job mapped) {
    List<String> words = mapped.words;
    jobs.put(name, new Job(mapped.request, words, Phase.REDUCE, words.size(), new TreeMap<>()));
    for (int index = 0; index < words.size(); index++) {
      String word = words.get(index);
      List<Long> amounts = new ArrayList<>();
      mapped.results.values().forEach(one -> amounts.add(one.counts.getOrDefault(word, 0L)));
      Id id = new Id(name, Phase.REDUCE, index);
      assign(id, new ReduceTask(id, word, amounts), index);
    }
  }
}
