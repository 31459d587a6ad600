/** The names that have a code, from Web IDL's table of error names. */
const codes = new Map(
  Object.entries({
    IndexSizeError: 1,
    HierarchyRequestError: 3,
    WrongDocumentError: 4,
    InvalidCharacterError: 5,
    NoModificationAllowedError: 7,
    NotFoundError: 8,
    NotSupportedError: 9,
    InUseAttributeError: 10,
    InvalidStateError: 11,
    SyntaxError: 12,
    InvalidModificationError: 13,
    NamespaceError: 14,
    InvalidAccessError: 15,
    TypeMismatchError: 17,
    SecurityError: 18,
    NetworkError: 19,
    AbortError: 20,
    URLMismatchError: 21,
    QuotaExceededError: 22,
    TimeoutError: 23,
    InvalidNodeTypeError: 24,
    DataCloneError: 25,
  }),
);

/** The class of a signal's default reason. */
export class DOMException extends Error {
  static readonly ABORT_ERR = 20;
  static readonly TIMEOUT_ERR = 23;

  constructor(message = '', options: string | (ErrorOptions & { name?: string }) = 'Error') {
    const named = typeof options === 'object' && options !== null ? options : { name: options };
    super(message, named);
    // Not a getter, because stacks and the console read only an error's data.
    Object.defineProperty(this, 'name', { value: String(named.name), configurable: true });
  }

  get code(): number {
    return codes.get(this.name) ?? 0;
  }

  get [Symbol.toStringTag](): string {
    return 'DOMException';
  }
}
