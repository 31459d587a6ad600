package dojo;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedReader;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.util.Arrays;
import java.util.List;

/** Frames to and from the judge, as Quorum Dojo's protocol describes them. */
final class Wire {
  /** Keeps a loop that sends without end from filling the memory. */
  private static final int UNSENT_UNITS_MAX = 32_768;

  private final BufferedReader in = new BufferedReader(new InputStreamReader(System.in, UTF_8));
  private final OutputStream out = new FileOutputStream(FileDescriptor.out);
  private final StringBuilder unsent = new StringBuilder();

  void tell(Object... frame) {
    unsent.append(Json.write(Arrays.asList(frame)).concat("\n"));
    if (unsent.length() > UNSENT_UNITS_MAX) {
      flush();
    }
  }

  Object ask(Object... frame) {
    tell(frame);
    return read().get(1);
  }

  /** Ends the process once the judge has closed its input. */
  List<?> read() {
    flush();
    try {
      String line = in.readLine();
      if (line == null) {
        Runtime.getRuntime().halt(0);
      }
      return (List<?>) Json.parse(line);
    } catch (IOException cause) {
      throw new UncheckedIOException(cause);
    }
  }

  private void flush() {
    try {
      out.write(unsent.toString().getBytes(UTF_8));
      unsent.setLength(0);
    } catch (IOException cause) {
      throw new UncheckedIOException(cause);
    }
  }
}
