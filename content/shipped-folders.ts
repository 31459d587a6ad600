/**
 * The katas in folders that we ship, one line each. Give a new one the next number: katas' numbers and the exports'
 * columns follow this order, and must not shift. These files are imported, so they must be plain JSON, without comments
 * or trailing commas.
 */
export { default as folder01 } from './katas/causal-broadcast/kata.json' with { type: 'json' };
export { default as folder02 } from './katas/quorum-register/kata.json' with { type: 'json' };
