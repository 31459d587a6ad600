package dojo;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.File;
import java.io.OutputStream;
import java.io.PrintStream;
import java.lang.reflect.InvocationTargetException;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The driver of every kata in a folder. It hosts the nodes, and answers the judge for them. */
public final class Main {
  private final Wire wire = new Wire();
  private final Map<Object, Life> lives = new HashMap<>();
  private Life running;

  /** Set if the learner's classes did not load. Every event then fails with it. */
  private Throwable unloadable;

  private Main() {}

  /** Must start in the folder that holds the compiled classes. */
  public static void main(String[] arguments) {
    Main driver = new Main();
    reportLineAtExit();
    driver.captureOutput();
    driver.loadClasses();
    while (true) {
      driver.handle(driver.wire.read());
    }
  }

  /** The innermost line of the learner's file. */
  static Optional<Integer> findLine(StackTraceElement[] stack) {
    return Arrays.stream(stack)
        .filter(frame -> "Node.java".equals(frame.getFileName()) && frame.getLineNumber() > 0)
        .map(StackTraceElement::getLineNumber)
        .findFirst();
  }

  private void loadClasses() {
    try {
      Types.tagClassesIn(new File("."));
      Life.findConstructor();
    } catch (ClassNotFoundException | NoSuchMethodException missing) {
      unloadable = new Error("Node.java needs a class Node in no package, which takes an Env");
    } catch (LinkageError thrown) {
      unloadable = thrown;
    }
  }

  private void handle(List<?> frame) {
    switch ((String) frame.get(0)) {
      case "hello" -> wire.tell("hello", 1, Binding.SLUG);
      case "end" -> lives.remove(frame.get(1));
      case "start" -> {
        lives.put(frame.get(1), new Life(wire, (Boolean) frame.get(5)));
        wire.tell("done");
      }
      default -> runEvent(frame);
    }
  }

  private void runEvent(List<?> frame) {
    running = lives.get(frame.get(1));
    try {
      if (unloadable != null) {
        throw unloadable;
      }
      running.handle(frame);
      running.endOutput();
      wire.tell("done");
    } catch (Throwable thrown) {
      running.endOutput();
      Throwable cause = thrown;
      while (isWrapper(cause) && cause.getCause() != null) {
        cause = cause.getCause();
      }
      String text = cause.toString().replaceFirst("^java\\.(lang|util)\\.", "");
      findLine(cause.getStackTrace())
          .ifPresentOrElse(
              line -> wire.tell("failed", text, line), () -> wire.tell("failed", text));
    }
  }

  private static boolean isWrapper(Throwable thrown) {
    return thrown instanceof InvocationTargetException
        || thrown instanceof ExceptionInInitializerError;
  }

  /** The judge interrupts a program that hangs, and reads this from its standard error. */
  private static void reportLineAtExit() {
    Thread main = Thread.currentThread();
    PrintStream error = System.err;
    Runnable report =
        () -> findLine(main.getStackTrace()).ifPresent(at -> error.println("At line " + at + "."));
    Runtime.getRuntime().addShutdownHook(new Thread(report));
  }

  /** Standard output is only for frames, so what a node prints becomes part of its event. */
  private void captureOutput() {
    OutputStream events =
        new OutputStream() {
          @Override
          public void write(int octet) {
            write(new byte[] {(byte) octet}, 0, 1);
          }

          @Override
          public void write(byte[] bytes, int offset, int length) {
            if (running != null) {
              running.print(new String(bytes, offset, length, UTF_8));
            }
          }
        };
    System.setOut(new PrintStream(events, false, UTF_8));
    System.setErr(System.out);
  }
}
