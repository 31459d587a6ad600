/** Views of the interpreter's memory. They are valid until it grows. */
export interface Memory {
  bytes: Uint8Array;
  words: Int32Array;
  view: DataView;
}

export const viewsOf = (buffer: ArrayBuffer): Memory => ({
  bytes: new Uint8Array(buffer),
  words: new Int32Array(buffer),
  view: new DataView(buffer),
});
