/** The functions that wait for a session's watches. They outlive a line, which the server's watches do not. */
import type { WatchedEvent, Watcher } from '../api.d.ts';
import type { Asked } from './arguments.ts';
import type { ZooKeeperAnswer, WatchLists } from './calls.ts';

type List = keyof WatchLists;

const listsBy: Record<WatchedEvent['type'], readonly List[]> = {
  NODE_CREATED: ['data', 'missing'],
  NODE_DATA_CHANGED: ['data', 'missing'],
  NODE_CHILDREN_CHANGED: ['children'],
  NODE_DELETED: ['data', 'missing', 'children'],
};

export class Watchers {
  #waiting: { list: List; path: string; watcher: Watcher }[] = [];

  /** A watcher waits only once its call has succeeded. */
  add({ operation, watcher }: Asked, answer: ZooKeeperAnswer): void {
    if (!watcher || !('path' in operation) || 'error' in answer) return;
    const list = operation.name === 'getChildren' ? 'children' : answer.value === null ? 'missing' : 'data';
    this.#waiting.push({ list, path: operation.path, watcher });
  }

  /** Removes those that an event is for. A function that was given twice is called once, as in Java's client. */
  take(event: WatchedEvent): Set<Watcher> {
    const due = this.#waiting.filter(({ list, path }) => path === event.path && listsBy[event.type].includes(list));
    this.#waiting = this.#waiting.filter((one) => !due.includes(one));
    return new Set(due.map(({ watcher }) => watcher));
  }

  /** Undefined if none waits. */
  lists(): WatchLists | undefined {
    if (this.#waiting.length === 0) return undefined;
    const pathsIn = (list: List) => [
      ...new Set(this.#waiting.filter((one) => one.list === list).map(({ path }) => path)),
    ];
    return { data: pathsIn('data'), missing: pathsIn('missing'), children: pathsIn('children') };
  }
}
