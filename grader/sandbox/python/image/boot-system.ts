/**
 * The operating system that CPython sees while an image is built: one file, which holds its standard library, and a
 * console. Nothing of the machine shows through, so every machine builds the same image.
 */
import { type Imports, noSuchFile } from '../transport/instance.ts';

const libraryPath = '/lib/python314.zip';
const environment = ['PYTHONHOME=/', 'PYTHONHASHSEED=0', 'PYTHONUTF8=1', 'PYTHONDONTWRITEBYTECODE=1'];
const notSeekable = 70;
const notATerminal = -59;
const mode = { file: 0o100444, terminal: 0o020666 };

export function bootSystem(memory: () => Buffer, library: Buffer, print: (text: string) => void): Imports {
  /** The position in each open copy of the library, by file number. */
  const positions = new Map<number, number>();
  const textAt = (at: number): string => memory().toString('utf8', at, memory().indexOf(0, at));
  const put = (at: number, value: number): 0 => (memory().writeUInt32LE(value, at), 0);
  const partsAt = (at: number, count: number): Buffer[] =>
    Array.from({ length: count }, (_, part) => {
      const start = memory().readUInt32LE(at + 8 * part);
      return memory().subarray(start, start + memory().readUInt32LE(at + 8 * part + 4));
    });
  const stat = (to: number, isLibrary: boolean): 0 => {
    memory().fill(0, to, to + 96);
    put(to + 4, isLibrary ? mode.file : mode.terminal);
    return put(to + 24, isLibrary ? library.length : 0);
  };
  const isLibrary = (path: number): boolean => textAt(path).replace(/^\/+/, '/') === libraryPath;
  const nothing = (): 0 => 0;
  return {
    environ_sizes_get: (count: number, size: number) =>
      put(count, environment.length) + put(size, environment.join(' ').length + 1),
    environ_get(pointers: number, to: number) {
      for (const [index, entry] of environment.entries()) {
        put(pointers + 4 * index, to);
        to += memory().write(`${entry}\0`, to);
      }
      return 0;
    },
    __syscall_stat64: (path: number, to: number) => (isLibrary(path) ? stat(to, true) : noSuchFile),
    __syscall_fstat64: (file: number, to: number) => stat(to, positions.has(file)),
    __syscall_openat(_folder: number, path: number) {
      if (!isLibrary(path)) return noSuchFile;
      const file = Math.max(9, ...positions.keys()) + 1;
      positions.set(file, 0);
      return file;
    },
    fd_read(file: number, parts: number, count: number, read: number) {
      const start = positions.get(file) ?? library.length;
      const end = partsAt(parts, count).reduce((at, part) => at + library.copy(part, 0, at), start);
      positions.set(file, end);
      return put(read, end - start);
    },
    fd_seek(file: number, offset: bigint, whence: number, to: number) {
      if (!positions.has(file)) return notSeekable;
      const position = [0, positions.get(file)!, library.length][whence]! + Number(offset);
      positions.set(file, position);
      memory().writeBigInt64LE(BigInt(position), to);
      return 0;
    },
    fd_write(_file: number, parts: number, count: number, written: number) {
      const text = Buffer.concat(partsAt(parts, count));
      print(text.toString());
      return put(written, text.length);
    },
    fd_close: (file: number) => (positions.delete(file), 0),
    fd_fdstat_get: (_file: number, to: number) => (memory().fill(0, to, to + 24), 0),
    __syscall_ioctl: () => notATerminal,
    __syscall_getcwd: (to: number) => memory().write('/\0', to),
    __syscall_readlinkat: () => noSuchFile,
    __syscall_lstat64: () => noSuchFile,
    __syscall_fcntl64: nothing,
    _try_fcntl64: nothing,
    // The guard imports _ctypes, which tries out a closure and never uses it.
    ffi_closure_alloc_js: () => 1,
    ffi_closure_free_js: nothing,
    __syscall_getuid32_js: nothing,
    __hiwire_deduplicate_new: () => null,
    _emscripten_get_progname: nothing,
    _Py_emscripten_runtime: nothing,
    _tzset_js: (_offset: number, _hasSummer: number, name: number) => memory().write('UTC\0', name),
  };
}
