/** The standard packages that a learner may import. None gives access to the system, to memory or to the runtime. */
export const importable: readonly string[] = [
  'bytes',
  'cmp',
  'container/heap',
  'container/list',
  'container/ring',
  'context',
  'crypto/sha256',
  'encoding/base64',
  'encoding/binary',
  'encoding/hex',
  'encoding/json',
  'errors',
  'fmt',
  'hash/fnv',
  'io',
  'iter',
  'log',
  'maps',
  'math',
  'math/bits',
  'math/rand',
  'math/rand/v2',
  'slices',
  'sort',
  'strconv',
  'strings',
  'sync',
  'sync/atomic',
  'time',
  'unicode',
  'unicode/utf8',
];

/** A random id or a counter would give a retried payment a new key, and so a second charge. */
const steadyIds = 'Build an id from values that stay the same after a retry or a restart, with fmt or crypto/sha256.';

/** What to use in place of the packages that learners ask for. */
export const instead: ReadonlyMap<string, string> = new Map([
  ['crypto/rand', `${steadyIds} For a random number, use the one that the contract offers, if any.`],
  ['github.com/google/uuid', steadyIds],
  ['log/slog', 'Use log or fmt.'],
  ['net/http', 'Write a status as a number, such as 409.'],
  ['os', 'There are no files. To print, use fmt or log.'],
  ['reflect', 'Use a type switch, or compare with slices.Equal or maps.Equal.'],
]);
