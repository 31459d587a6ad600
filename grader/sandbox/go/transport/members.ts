/** Chooses the fields of a struct that a learner wants to see. */
import type { GoType, Heap, Member, HeapPlace } from './heap.ts';

/** Locks, contexts, generators, loggers and timers. A driver's environment is in one of the last two packages. */
const noise = /^(?:time\.(?:Timer|Ticker|Location)$|sync\.(?!Map$)|(?:context|rand|log|driver|main)\.)/;
/** Their fields are private, so embedding such a struct promotes none. */
const library = /^(?:atomic|bytes|list|ring|strings|sync|time)\./;

export const isNoise = ({ kind, name }: GoType): boolean => kind === 'chan' || kind === 'func' || noise.test(name);

export class Members {
  readonly #heap: Heap;
  readonly #known = new Map<GoType, Member[]>();

  constructor(heap: Heap) {
    this.#heap = heap;
  }

  /** Leaves out noise, and any field that leads back to the `node`. */
  of({ type, at }: HeapPlace, node: HeapPlace): [name: string, place: HeapPlace][] {
    const shown: [string, HeapPlace][] = [];
    for (const member of this.#declaredIn(type)) {
      const place = { type: member.type, at: at + member.offset };
      const held = place.type.kind === 'interface' ? this.#heap.targetOf(place) : place;
      if (held && (this.#leadsToNoise(held.type) || this.#pointsTo(held, node))) continue;
      shown.push([member.name, place]);
    }
    return shown;
  }

  /** An embedded struct's fields take its place, as they do in the learner's code, unless a name would come twice. */
  #declaredIn(type: GoType): Member[] {
    const known = this.#known.get(type);
    if (known) return known;
    const own = this.#heap.membersOf(type).filter((one) => one.name !== '_' && !this.#leadsToNoise(one.type));
    const names = new Set(own.map(({ name }) => name));
    const members = own.flatMap((member) => {
      if (!member.isEmbedded || member.type.kind !== 'struct' || library.test(member.type.name)) return member;
      const promoted = this.#declaredIn(member.type);
      if (promoted.some(({ name }) => names.has(name))) return member;
      for (const { name } of promoted) names.add(name);
      return promoted.map((one) => ({ ...one, offset: member.offset + one.offset }));
    });
    this.#known.set(type, members);
    return members;
  }

  #leadsToNoise(type: GoType): boolean {
    return isNoise(type.kind === 'pointer' ? this.#heap.elementOf(type) : type);
  }

  #pointsTo({ type, at }: HeapPlace, node: HeapPlace): boolean {
    return type.kind === 'pointer' && this.#heap.elementOf(type) === node.type && this.#heap.word(at) === node.at;
  }
}
