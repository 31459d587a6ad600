/** A message as the diagram draws it. */
import type { MessageTone } from '#content/words/diagram-words.ts';
import type { TraceMessage } from '#contract/verdict/trace.ts';
import type { Segment } from './geometry.ts';

export interface MessageLine extends Segment {
  id: number;
  message: TraceMessage;
  fate: 'received' | 'lost' | 'flying';
  tone: MessageTone;
  /** Event indices. `send` is absent if no known event sent it, and `receive` if none received it. */
  send?: number;
  receive?: number;
  /** Whether it is part of the cause, and so drawn strongly. */
  lit: boolean;
  /** Whether it took longer than the network usually does, so that others overtook it. */
  late: boolean;
  duplicate?: boolean;
  /** Names the end that lies in a fold: "from 17", "to 20 nodes". */
  foldedEnd?: string;
  /** For a message to its own sender, which makes a loop beside the lane: the loop's outer side. */
  loop?: Segment;
}
