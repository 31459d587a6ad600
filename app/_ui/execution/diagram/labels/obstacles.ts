/**
 * What labels must not cover, indexed by height: a long trace has thousands of lines, but a label is near only a few.
 */
import { apart, type Box, crosses, grown, overlap, type Segment } from '../shapes/geometry.ts';

/** The height of one index bucket, in pixels. */
const shelf = 64;
/** A label's clearance from lines and other labels, in pixels. */
const clear = 2.5;
/**
 * Other messages must be `further` pixels further from a label than its own message is, and their ends `offEnds` pixels
 * away.
 */
const further = 3;
const offEnds = 13;

export class Obstacles {
  private readonly boxes = new Map<number, Box[]>();
  private readonly lines = new Map<number, Segment[]>();
  private readonly messages = new Map<number, Segment[]>();
  /** Labels with their own background may hide these. */
  private readonly lanes = new Map<number, Box[]>();

  private readonly bounds: Box;

  constructor(bounds: Box) {
    this.bounds = bounds;
  }

  addBox(box: Box): void {
    put(this.boxes, box, box.y1, box.y2);
  }

  addLine(line: Segment): void {
    put(this.lines, line, Math.min(line.from.y, line.to.y), Math.max(line.from.y, line.to.y));
  }

  addMessage(line: Segment): void {
    this.addLine(line);
    // The labels of nearby messages must find it too.
    put(this.messages, line, Math.min(line.from.y, line.to.y) - offEnds, Math.max(line.from.y, line.to.y) + offEnds);
  }

  addLane(box: Box): void {
    put(this.lanes, box, box.y1, box.y2);
  }

  /** Whether a label here would seem to belong to another message, because that is as near or ends beside it. */
  isAnothers(box: Box, own: Segment): boolean {
    const distance = apart(box, own) + further;
    for (let at = Math.floor(box.y1 / shelf); at <= Math.floor(box.y2 / shelf); at++)
      for (const line of this.messages.get(at) ?? [])
        if (line !== own && (apart(box, line) < distance || apart(box, { from: line.to, to: line.to }) < offEnds))
          return true;
    return false;
  }

  /** Whether the box would cover or touch anything, or leave the drawing. */
  isTaken(box: Box, overLanes = false): boolean {
    const wide = grown(box, clear);
    if (this.isCovered(box, overLanes)) return true;
    for (let at = Math.floor(wide.y1 / shelf); at <= Math.floor(wide.y2 / shelf); at++)
      for (const line of this.lines.get(at) ?? []) if (crosses(line, wide)) return true;
    return false;
  }

  /** Like `isTaken`, but ignores lines: a number's disc may cover one as a last resort. */
  isCovered(box: Box, overLanes = false): boolean {
    const { bounds } = this;
    if (box.x1 < bounds.x1 || box.x2 > bounds.x2 || box.y1 < bounds.y1 || box.y2 > bounds.y2) return true;
    const wide = grown(box, clear);
    for (let at = Math.floor(wide.y1 / shelf); at <= Math.floor(wide.y2 / shelf); at++) {
      for (const other of this.boxes.get(at) ?? []) if (overlap(wide, other)) return true;
      if (!overLanes) for (const lane of this.lanes.get(at) ?? []) if (overlap(wide, lane)) return true;
    }
    return false;
  }
}

function put<T>(shelves: Map<number, T[]>, what: T, y1: number, y2: number): void {
  for (let at = Math.floor(y1 / shelf); at <= Math.floor(y2 / shelf); at++) {
    const there = shelves.get(at);
    if (there) there.push(what);
    else shelves.set(at, [what]);
  }
}
