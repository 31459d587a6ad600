package dojo;

/** What {@link Env#setTimer} returns, and {@link Env#clearTimer} takes. */
public final class Timer {
  final long id;

  Timer(long id) {
    this.id = id;
  }
}
