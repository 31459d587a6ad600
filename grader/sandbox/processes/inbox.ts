/** Delivers messages from a thread or a process to one waiting reader, one at a time. */
export interface Inbox<Message> {
  put(message: Message): void;
  /** Delivers the last message, which every later reader also gets. */
  close(last: Message): void;
  next(): Promise<Message>;
}

export function createInbox<Message>(): Inbox<Message> {
  let hear: ((message: Message) => void) | undefined;
  let last: { message: Message } | undefined;
  return {
    put: (message) => hear?.(message),
    close(message) {
      last ??= { message };
      hear?.(last.message);
    },
    next: () => (last ? Promise.resolve(last.message) : new Promise((resolve) => (hear = resolve))),
  };
}
