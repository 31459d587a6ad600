import type { Entry, Environment, Message } from './raft-log';

export class Replica {
  currentTerm = 0;
  state: 'Follower' | 'Leader' = 'Follower';
  log: Entry[] = [];
  commitIndex = 0;

  constructor(environment: Environment) {}

  follow(term: number): void {}

  lead(term: number): void {}

  propose(command: string): void {}

  tick(): void {}

  receive(from: number, message: Message): void {}
}
