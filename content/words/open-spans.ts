/** Finds the spans that are open at a moment, among many thousands of which few are long. */
export interface Span {
  /** The indices of the first and last events after which it is open. */
  from: number;
  until: number;
}

const blockLength = 256;

/**
 * `spans` must be sorted by start. The result lists the spans that are open after the event at `index`, earliest first,
 * and keeps the latest `most`. It skips whole blocks whose spans have all ended.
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

/** The index of the last span that has begun; −1 if none has. */
function begunBy(spans: readonly Span[], index: number): number {
  let low = 0;
  let high = spans.length;
  while (low < high) {
    const middle = (low + high) >> 1;
    if (spans[middle]!.from <= index) low = middle + 1;
    else high = middle;
  }
  return low - 1;
}
