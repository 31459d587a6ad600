/** What no label may cover, found by height: long traces have thousands of lines, and a label is near a few of them. */
import { apart, type Box, crosses, grown, overlap, type Segment } from './geometry.ts';

/** Pixels of one shelf. */
const shelf = 64;
/** How far a text stays off lines and off other texts, in pixels. */
const clear = 2.5;
/** How much further than its own message another one stays off a message's words, and how far its end does. */
const further = 3;
const offEnds = 13;

export class Obstacles {
  private readonly boxes = new Map<number, Box[]>();
  private readonly lines = new Map<number, Segment[]>();
  private readonly messages = new Map<number, Segment[]>();
  /** What words of their own ground may hide. */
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
    // Its neighbours' words look for it, too.
    put(this.messages, line, Math.min(line.from.y, line.to.y) - offEnds, Math.max(line.from.y, line.to.y) + offEnds);
  }

  addLane(box: Box): void {
    put(this.lanes, box, box.y1, box.y2);
  }

  /** Whether one would take words there for those of another message: it is as near, or ends beside them. */
  isAnothers(box: Box, own: Segment): boolean {
    const distance = apart(box, own) + further;
    for (let at = Math.floor(box.y1 / shelf); at <= Math.floor(box.y2 / shelf); at++)
      for (const line of this.messages.get(at) ?? [])
        if (line !== own && (apart(box, line) < distance || apart(box, { from: line.to, to: line.to }) < offEnds))
          return true;
    return false;
  }

  /** Whether something there would cover or touch anything else, or leave the drawing. */
  isTaken(box: Box, overLanes = false): boolean {
    const wide = grown(box, clear);
    if (this.isCovered(box, overLanes)) return true;
    for (let at = Math.floor(wide.y1 / shelf); at <= Math.floor(wide.y2 / shelf); at++)
      for (const line of this.lines.get(at) ?? []) if (crosses(line, wide)) return true;
    return false;
  }

  /** The same, but for lines: a number's disc may lie on one where there is no other place. */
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
