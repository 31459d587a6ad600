/**
 * Go's memory, as its runtime lays it out for WebAssembly. The offsets come from internal/abi and internal/runtime/maps.
 * A read outside the memory throws.
 */
import { readText } from './utf8.ts';

/** In the order of `abi.Kind`. */
const kinds = [
  ...(['invalid', 'bool', 'int', 'int', 'int', 'int', 'int', 'uint', 'uint', 'uint', 'uint', 'uint', 'uint'] as const),
  ...(['float', 'float', 'complex', 'complex', 'array', 'chan', 'func', 'interface', 'map', 'pointer'] as const),
  ...(['slice', 'string', 'struct', 'unsafe'] as const),
];

const typeAt = { flags: 20, kind: 23, name: 40, element: 48, arrayLength: 64, fields: 56, methodCount: 64 };
const flag = { extraStar: 1 << 1, named: 1 << 2, direct: 1 << 5 };
const fieldAt = { type: 8, offset: 16, next: 24 };
const embeddedFlag = 1 << 3;
const mapTypeAt = { key: 48, element: 56, groupBytes: 80, slotBytes: 88, elementOffset: 96, flags: 104 };
const mapFlag = { indirectKey: 1 << 2, indirectElement: 1 << 3 };
const mapAt = { directory: 16, tableCount: 24 };
const tableAt = { groups: 16, groupMask: 24 };
const slotsPerGroup = 8;
const emptyFlag = 0x80;

const nameBytesMax = 400;
const membersMax = 200;
/** Of one map, which may have been much larger once. */
const groupsMax = 1_024;

export interface GoType {
  address: number;
  kind: (typeof kinds)[number];
  bytes: number;
  /** With its package's name: `solution.node`. Empty if the type has none. */
  name: string;
  /** Whether an interface holds the value itself, and not its address. */
  isDirect: boolean;
}

/** A value, by its address. */
export interface HeapPlace {
  type: GoType;
  at: number;
}

export interface Member {
  name: string;
  type: GoType;
  offset: number;
  isEmbedded: boolean;
}

/** Serves all instances of a module, whose types are read-only. */
export class Heap {
  view = new DataView<ArrayBufferLike>(new ArrayBuffer(0));
  #bytes: Uint8Array = new Uint8Array(0);
  readonly #namesAt: number;
  readonly #types = new Map<number, GoType>();

  constructor(namesAt: number) {
    this.#namesAt = namesAt;
  }

  /** Reads this memory from now on. */
  open(bytes: Uint8Array): void {
    if (bytes !== this.#bytes) this.view = new DataView((this.#bytes = bytes).buffer);
  }

  /** An address, a length or a size. Each takes eight bytes. */
  word(at: number): number {
    return this.view.getUint32(at, true) + (this.view.getUint32(at + 4, true) & 0x1f_ffff) * 2 ** 32;
  }

  text(at: number, length: number): string {
    return readText(this.#bytes, at, Math.min(at + length, this.#bytes.length));
  }

  /** Of an array, a pointer or a slice. */
  elementOf({ address }: GoType): GoType {
    return this.#typeIn(address + typeAt.element);
  }

  /** Where an array's or a slice's items begin, and how many there are. */
  itemsOf({ type, at }: HeapPlace): { first: number; length: number } {
    if (type.kind === 'array') return { first: at, length: this.word(type.address + typeAt.arrayLength) };
    return { first: this.word(at), length: this.word(at + 8) };
  }

  membersOf({ address }: GoType): Member[] {
    const first = this.word(address + typeAt.fields);
    return Array.from({ length: Math.min(this.word(address + typeAt.fields + 8), membersMax) }, (_, index) => {
      const at = first + index * fieldAt.next;
      const isEmbedded = (this.view.getUint8(this.word(at)) & embeddedFlag) !== 0;
      const type = this.#typeIn(at + fieldAt.type);
      return { name: this.#name(this.word(at)), type, offset: this.word(at + fieldAt.offset), isEmbedded };
    });
  }

  /** What a pointer or an interface leads to. Undefined if it is nil. */
  targetOf({ type, at }: HeapPlace): HeapPlace | undefined {
    if (this.word(at) === 0) return undefined;
    if (type.kind === 'pointer') return { type: this.elementOf(type), at: this.word(at) };
    return this.held(at, this.word(type.address + typeAt.methodCount) > 0);
  }

  /** The value in an interface that is not nil. One with methods has a table in place of the type. */
  held(at: number, hasMethods: boolean): HeapPlace {
    const type = this.#typeIn(hasMethods ? this.word(at) + 8 : at);
    return { type, at: type.isDirect ? at + 8 : this.word(at + 8) };
  }

  /** Some entries of a map that is not nil, in the order of their hashes, and how many it has in all. */
  entriesOf(
    { type, at }: HeapPlace,
    countMax: number,
  ): { entries: [HeapPlace, HeapPlace][]; length: number; isSet: boolean } {
    const key = this.#typeIn(type.address + mapTypeAt.key);
    const element = this.#typeIn(type.address + mapTypeAt.element);
    const slotBytes = this.word(type.address + mapTypeAt.slotBytes);
    const elementOffset = this.word(type.address + mapTypeAt.elementOffset);
    const flags = this.view.getUint8(type.address + mapTypeAt.flags);
    const map = this.word(at);
    const entries: [HeapPlace, HeapPlace][] = [];
    for (const group of this.#groupsOf(map, this.word(type.address + mapTypeAt.groupBytes)))
      for (let index = 0; index < slotsPerGroup && entries.length < countMax; index++) {
        if (this.view.getUint8(group + index) & emptyFlag) continue;
        const slot = group + slotsPerGroup + index * slotBytes;
        const elementAt = slot + elementOffset;
        entries.push([
          { type: key, at: flags & mapFlag.indirectKey ? this.word(slot) : slot },
          { type: element, at: flags & mapFlag.indirectElement ? this.word(elementAt) : elementAt },
        ]);
      }
    return { entries, length: this.word(map), isSet: element.bytes === 0 };
  }

  /** A small map has one group in place of a directory. A directory may list a table several times. */
  #groupsOf(map: number, groupBytes: number): number[] {
    const directory = this.word(map + mapAt.directory);
    const tableCount = Math.min(this.word(map + mapAt.tableCount), groupsMax);
    if (tableCount === 0) return directory === 0 ? [] : [directory];
    const groups: number[] = [];
    for (const table of new Set(Array.from({ length: tableCount }, (_, index) => this.word(directory + 8 * index))))
      for (let index = 0; index <= this.word(table + tableAt.groupMask) && groups.length < groupsMax; index++)
        groups.push(this.word(table + tableAt.groups) + index * groupBytes);
    return groups;
  }

  /** `at` holds the type's address. */
  #typeIn(at: number): GoType {
    const address = this.word(at);
    const known = this.#types.get(address);
    if (known) return known;
    const flags = this.view.getUint8(address + typeAt.flags);
    const nameAt = this.#namesAt + this.view.getInt32(address + typeAt.name, true);
    const type: GoType = {
      address,
      kind: kinds[this.view.getUint8(address + typeAt.kind)] ?? 'invalid',
      bytes: this.word(address),
      name: flags & flag.named ? this.#name(nameAt).slice(flags & flag.extraStar ? 1 : 0) : '',
      isDirect: (flags & flag.direct) !== 0,
    };
    this.#types.set(address, type);
    return type;
  }

  /** A byte of flags, the length in digits of seven bits, and the text. */
  #name(at: number): string {
    let length = 0;
    let digits = 0;
    for (let digit = 0x80; digit >= 0x80 && digits < 4; digits++)
      length += ((digit = this.view.getUint8(at + 1 + digits)) & 0x7f) << (7 * digits);
    return this.text(at + 1 + digits, Math.min(length, nameBytesMax));
  }
}
