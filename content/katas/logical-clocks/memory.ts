import type { Message, Stamp } from './logical-clocks';

export class Process {
  lamport = 0;
  vector: number[] = [];

  constructor(id: number, processCount: number) {}

  localEvent(): Stamp {
    throw new Error();
  }

  send(receiver: number): Message {
    throw new Error();
  }

  receive(message: Message): Stamp {
    throw new Error();
  }
}
