/** A kata for tests, whose methods are synchronous and whose fields the judge reads. It has no clock. */

export interface Entry {
  term: number;
  command: string;
}

export interface Persistent {
  currentTerm: number;
  log: Entry[];
}

export type Message =
  | { type: 'Append'; term: number; entries: Entry[] }
  | { type: 'AppendReply'; success: boolean; lastIndex: number };

export interface Environment {
  readonly id: number;
  readonly peers: readonly number[];
  send(to: number, message: Message): void;
  readonly disk: {
    load(): Persistent | null;
    save(state: Persistent): void;
  };
}

export declare class Replica {
  constructor(environment: Environment);
  currentTerm: number;
  state: 'Follower' | 'Leader';
  log: Entry[];
  commitIndex: number;
  lead(term: number): void;
  propose(command: string): void;
  receive(from: number, message: Message): void;
}
