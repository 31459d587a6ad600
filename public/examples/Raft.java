// A starter for Quorum Dojo's kata raft-election. It needs Java 17 or later, and no library.
// Write the election in Node, then judge it:
//
//     npx quorum-dojo grade raft-election --exec 'java Raft.java'
//
// Everything below Node speaks version 1 of the protocol, and needs no change.

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.FileDescriptor;
import java.io.FileInputStream;
import java.io.FileOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

public class Raft {
    /**
     * One process hosts all nodes, so keep nothing in static fields. Use no threads, and take time and
     * random numbers only from the environment. System.out goes to standard error.
     */
    static final class Node {
        final Environment environment;
        final int id;
        State state = State.Follower;
        long currentTerm = 0;
        Integer votedFor = null;
        /** Each entry's term. */
        List<Long> log = List.of();

        /** Runs at the first start and after every crash. */
        Node(Environment environment) {
            this.environment = environment;
            this.id = environment.id;
            Persistent saved = environment.load();
            if (saved != null) {
                currentTerm = saved.currentTerm();
                votedFor = saved.votedFor();
                log = saved.log();
            }
        }

        /** From here on, a node that hears from no leader starts an election. */
        void start() {}

        /** Answer a request with environment.send(from, ...). */
        void receive(int from, Message message) {
            if (message instanceof RequestVote request) {
                // term, candidateId, lastLogIndex, lastLogTerm
            } else if (message instanceof RequestVoteReply reply) {
                // term, voteGranted
            } else if (message instanceof AppendEntries heartbeat) {
                // term, leaderId
            } else if (message instanceof AppendEntriesReply reply) {
                // term, success
            }
        }

        /** Writes term, vote and log to disk. You decide when. */
        void save() {
            environment.save(new Persistent(currentTerm, votedFor, log));
        }

        /** Indexes start at 1, so this is 0 for an empty log. */
        long lastLogIndex() {
            return log.size();
        }

        long lastLogTerm() {
            return log.isEmpty() ? 0 : log.get(log.size() - 1);
        }
    }

    // The contract.

    enum State { Follower, Candidate, Leader }

    /** What Raft keeps on stable storage. */
    record Persistent(long currentTerm, Integer votedFor, List<Long> log) {}

    /** Every message carries its sender's current term. */
    sealed interface Message {
        long term();
    }

    record RequestVote(long term, int candidateId, long lastLogIndex, long lastLogTerm) implements Message {}

    record RequestVoteReply(long term, boolean voteGranted) implements Message {}

    /** A heartbeat: in this kata it has no entries. */
    record AppendEntries(long term, int leaderId) implements Message {}

    record AppendEntriesReply(long term, boolean success) implements Message {}

    /** Everything that a node can reach, until it crashes. Times are virtual milliseconds. */
    static final class Environment {
        int id;
        /** The other nodes' ids: not necessarily 0 to n - 1, and perhaps none. */
        List<Integer> peers;

        private final boolean watched;
        private final Map<Integer, Runnable> timers = new HashMap<>();
        private int lastTimer;
        private double clock;
        private Persistent disk;
        private Node node;

        private Environment(boolean watched) {
            this.watched = watched;
        }

        void send(int to, Message message) {
            if (message instanceof RequestVote m) {
                call("send", to, "RequestVote", m.term(), m.candidateId(), m.lastLogIndex(), m.lastLogTerm());
            } else if (message instanceof RequestVoteReply m) {
                call("send", to, "RequestVoteReply", m.term(), m.voteGranted());
            } else if (message instanceof AppendEntries m) {
                call("send", to, "AppendEntries", m.term(), m.leaderId(), List.of());
            } else if (message instanceof AppendEntriesReply m) {
                call("send", to, "AppendEntriesReply", m.term(), m.success());
            } else {
                throw new NullPointerException("message");
            }
        }

        /** Calls back once, after at least that long. Returns the timer's id, which is never 0. */
        int setTimer(double milliseconds, Runnable callback) {
            timers.put(++lastTimer, callback);
            call("setTimer", lastTimer, milliseconds);
            return lastTimer;
        }

        /** Does nothing unless that timer is pending. */
        void clearTimer(int timer) {
            if (timers.remove(timer) != null) call("clearTimer", timer);
        }

        /** Uniform in [0, 1). Call it for each timeout. */
        double random() {
            call("random");
            return (Double) read().get(1);
        }

        /** Since the node last started, pauses included. */
        double now() {
            return clock;
        }

        /** The last saved state, or null. Even a first start may find one. */
        Persistent load() {
            return disk;
        }

        void save(Persistent state) {
            disk = state;
            call("save", Arrays.asList(state.currentTerm(), state.votedFor(), state.log()));
        }

        private void call(Object... frame) {
            if (watched) write("line", lineIn(new Throwable()));
            write(frame);
        }
    }

    // The protocol.

    private static final FileInputStream STDIN = new FileInputStream(FileDescriptor.in);
    private static final FileOutputStream STDOUT = new FileOutputStream(FileDescriptor.out);
    private static final byte[] INPUT = new byte[4096];
    private static final StringBuilder OUTPUT = new StringBuilder();
    private static int at;
    private static int filled;

    public static void main(String[] arguments) {
        System.setOut(System.err);
        Map<Object, Environment> lives = new HashMap<>();
        while (true) {
            List<?> frame = read();
            switch ((String) frame.get(0)) {
                case "hello" -> write("hello", 1, "raft-election");
                case "start" -> {
                    lives.put(frame.get(1), new Environment((Boolean) frame.get(5)));
                    write("done");
                }
                case "end" -> lives.remove(frame.get(1));
                default -> {
                    try {
                        handle(lives.get(frame.get(1)), frame);
                    } catch (RuntimeException | AssertionError | StackOverflowError error) {
                        write("failed", escaped(error.toString()), lineIn(error));
                    }
                }
            }
        }
    }

    private static void handle(Environment life, List<?> event) {
        life.clock = (Double) event.get(2);
        switch ((String) event.get(0)) {
            case "boot" -> {
                life.id = intOf(event.get(3));
                life.peers = ((List<?>) event.get(4)).stream().map(Raft::intOf).toList();
                life.disk = event.get(5) instanceof List<?> disk ? persistentIn(disk) : null;
                life.node = new Node(life);
                life.node.start();
            }
            case "receive" -> life.node.receive(intOf(event.get(3)), messageIn(event.subList(4, event.size())));
            case "timer" -> life.timers.remove(intOf(event.get(3))).run();
            default -> throw new IllegalArgumentException("Unknown event " + event);
        }
        Node node = life.node;
        if (event.get(0).equals("boot")) write("done", node.currentTerm, node.votedFor, node.state, node.id, node.log);
        else write("done", node.currentTerm, node.votedFor, node.state);
    }

    private static Persistent persistentIn(List<?> disk) {
        Integer votedFor = disk.get(1) == null ? null : intOf(disk.get(1));
        return new Persistent(longOf(disk.get(0)), votedFor, ((List<?>) disk.get(2)).stream().map(Raft::longOf).toList());
    }

    private static Message messageIn(List<?> values) {
        long term = longOf(values.get(1));
        return switch ((String) values.get(0)) {
            case "RequestVote" -> new RequestVote(term, intOf(values.get(2)), longOf(values.get(3)), longOf(values.get(4)));
            case "RequestVoteReply" -> new RequestVoteReply(term, (Boolean) values.get(2));
            case "AppendEntries" -> new AppendEntries(term, intOf(values.get(2)));
            default -> new AppendEntriesReply(term, (Boolean) values.get(2));
        };
    }

    private static int intOf(Object number) {
        return ((Double) number).intValue();
    }

    private static long longOf(Object number) {
        return ((Double) number).longValue();
    }

    /** The innermost line of Node's on that stack, or 0. */
    private static int lineIn(Throwable thrown) {
        for (StackTraceElement frame : thrown.getStackTrace()) {
            if (frame.getClassName().startsWith(Node.class.getName())) return frame.getLineNumber();
        }
        return 0;
    }

    /** The judge's next frame. The program ends with its input. */
    private static List<?> read() {
        if (peek() == '\n') at++;
        return (List<?>) readValue();
    }

    /** As much JSON as this kata needs: the judge's lines have no objects, spaces or escapes. */
    private static Object readValue() {
        if (peek() == '[') {
            List<Object> list = new ArrayList<>();
            for (at++; peek() != ']'; ) {
                if (peek() == ',') at++;
                else list.add(readValue());
            }
            at++;
            return list;
        }
        StringBuilder word = new StringBuilder();
        for (; peek() != ',' && peek() != ']'; at++) word.append(peek());
        return switch (word.charAt(0)) {
            case '"' -> word.substring(1, word.length() - 1);
            case 't' -> true;
            case 'f' -> false;
            case 'n' -> null;
            default -> Double.valueOf(word.toString());
        };
    }

    private static char peek() {
        if (at == filled) exchange();
        return (char) INPUT[at];
    }

    /** Flushes our lines, and waits for more of the judge's. */
    private static void exchange() {
        try {
            STDOUT.write(OUTPUT.toString().getBytes(UTF_8));
            OUTPUT.setLength(0);
            at = 0;
            filled = STDIN.read(INPUT);
        } catch (IOException error) {
            filled = -1;
        }
        if (filled < 0) System.exit(0);
    }

    private static void write(Object... frame) {
        writeValue(Arrays.asList(frame));
        OUTPUT.append('\n');
    }

    private static void writeValue(Object value) {
        if (value instanceof List<?> list) {
            OUTPUT.append('[');
            for (int index = 0; index < list.size(); index++) {
                if (index > 0) OUTPUT.append(',');
                writeValue(list.get(index));
            }
            OUTPUT.append(']');
        } else if (value == null || value instanceof Boolean || isFinite(value)) {
            OUTPUT.append(value);
        } else {
            OUTPUT.append('"').append(value).append('"');
        }
    }

    private static boolean isFinite(Object value) {
        return value instanceof Number number && Double.isFinite(number.doubleValue());
    }

    /** Only an error's text can hold characters that a JSON string cannot. */
    private static String escaped(String text) {
        return text.replace("\\", "\\\\").replace("\"", "\\\"").replaceAll("\\p{Cntrl}", " ");
    }
}
