/** The format of a memory image: a sealed interpreter with one kata's driver, ready for a submission. */

type EntryPoint = 'turn' | 'command' | 'simplify';
type Constant = 'calls' | 'none' | 'true' | 'false';
type Type = 'int' | 'float' | 'str' | 'tuple' | 'list' | 'foreign';
/** Where the objects lie that the transport calls, reads or recognises: see image/boot.py. */
export type Addresses = Readonly<Record<EntryPoint | Constant | Type, number>>;

export interface Region {
  at: number;
  length: number;
}

export interface ImageHead {
  addresses: Addresses;
  /** The driver's events. Each travels as its index here. */
  events: string[];
  inbox: Region;
  /** The parts of the memory that follow the head. The stack, the inbox and the heap's holes need no copy. */
  regions: Region[];
  /** The bytes of the module that `instantiate` needs. */
  trampoline: number[];
}

export interface Image extends ImageHead {
  /** The regions, one after the other. */
  bytes: Uint8Array;
}

/** The file is the head as a line of JSON, then the regions. */
export function readImage(file: ArrayBufferLike): Image {
  const all = new Uint8Array(file);
  const newline = all.indexOf(0x0a);
  const head = JSON.parse(Reflect.apply(String.fromCharCode, null, all.subarray(0, newline))) as ImageHead;
  return { ...head, bytes: all.subarray(newline + 1) };
}
