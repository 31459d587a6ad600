/** The beginning and the end of a text, in memory that does not grow with the text. */

export interface Excerpt {
  /** Adds a line. */
  write(line: string): void;
  /** All lines if they fit, else the beginning and the end, with a line between them that says how much is missing. */
  text(): string;
}

/** Keeps `unitsMax` UTF-16 units: half of them from the beginning, half from the end. */
export function createExcerpt(unitsMax: number): Excerpt {
  const half = Math.floor(unitsMax / 2);
  let written = 0;
  let beginning = '';
  /** The text after `beginning`, or at least the last half of the limit. */
  let latest = '';

  return {
    write(line) {
      const text = `${line}\n`;
      const room = half - beginning.length;
      written += text.length;
      if (room > 0) beginning += copied(text.slice(0, room));
      latest += copied(text.slice(Math.max(0, room, text.length - half)));
      if (latest.length > 2 * half) latest = copied(latest.slice(-half));
    },
    text() {
      const end = latest.slice(-half);
      const omitted = written - beginning.length - end.length;
      if (omitted === 0) return (beginning + end).slice(0, -1);
      return `${beginning}…\n[${Math.ceil(omitted / 1024)} KiB omitted]\n…${end.slice(0, -1)}`;
    },
  };
}

/**
 * V8 keeps the whole string alive behind a slice of it, which may be hundreds of MiB behind a few words. `join` makes a
 * new string.
 */
const copied = (text: string): string => [text, ' '].join('').slice(0, -1);
