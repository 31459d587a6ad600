/** What is under way at a moment, out of many thousands of spans of which few are long. */
export interface Span {
  /** The first event, by index, after which it is under way, and the last. */
  from: number;
  until: number;
}

const blockLength = 256;

/**
 * `spans` in the order of their beginning. Answers with those that are open after the event at `index`, the earliest first; of more than
 * `most`, the latest. Blocks in which everything has ended by then are passed over as one.
 */
export function openSpans<S extends Span>(spans: readonly S[], most: number): (index: number) => S[] {
  const lastEnds = new Float64Array(Math.ceil(spans.length / blockLength)).fill(-1);
  spans.forEach(({ until }, place) => {
    const block = Math.floor(place / blockLength);
    if (until > lastEnds[block]!) lastEnds[block] = until;
  });
  return (index) => {
    const open: S[] = [];
    for (let place = begunBy(spans, index); place >= 0 && open.length < most; place--) {
      const block = Math.floor(place / blockLength);
      if (lastEnds[block]! < index) place = block * blockLength;
      else if (spans[place]!.until >= index) open.push(spans[place]!);
    }
    return open.reverse();
  };
}

/** The place of the last span that has begun; −1 where none has. */
function begunBy(spans: readonly Span[], index: number): number {
  let [low, high] = [0, spans.length];
  while (low < high) {
    const middle = (low + high) >> 1;
    if (spans[middle]!.from <= index) low = middle + 1;
    else high = middle;
  }
  return low - 1;
}
