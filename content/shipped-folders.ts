/**
 * The katas in folders that we ship, one line each. Give a new one the next number: the API and the exports'
 * columns follow this order, and must not shift. These files are imported, so they must be plain JSON, without comments
 * or trailing commas.
 */
export { default as folder01 } from './katas/causal-broadcast/kata.json' with { type: 'json' };
export { default as folder02 } from './katas/quorum-register/kata.json' with { type: 'json' };
export { default as folder03 } from './katas/exactly-once-link/kata.json' with { type: 'json' };
export { default as folder04 } from './katas/failure-detector/kata.json' with { type: 'json' };
export { default as folder05 } from './katas/map-reduce/kata.json' with { type: 'json' };
export { default as folder06 } from './katas/global-snapshot/kata.json' with { type: 'json' };
export { default as folder07 } from './katas/efficient-broadcast/kata.json' with { type: 'json' };
export { default as folder08 } from './katas/shopping-cart/kata.json' with { type: 'json' };
export { default as folder09 } from './katas/sharded-store/kata.json' with { type: 'json' };
export { default as folder10 } from './katas/lease-lock/kata.json' with { type: 'json' };
export { default as folder11 } from './katas/primary-backup/kata.json' with { type: 'json' };
export { default as folder12 } from './katas/paxos/kata.json' with { type: 'json' };
export { default as folder13 } from './katas/replicated-store/kata.json' with { type: 'json' };
export { default as folder14 } from './katas/atomic-commit/kata.json' with { type: 'json' };
export { default as folder15 } from './katas/shard-transfers/kata.json' with { type: 'json' };
