/**
 * Stateless randomness: returns a number in [0, 1) for a place in the schedule, such as this link's third message or
 * that node's second draw. Removing one fault then leaves every other draw unchanged, which lets a counterexample
 * shrink.
 *
 * It applies a 32-bit finaliser like MurmurHash3's twice, enough to make neighbouring places look unrelated.
 */
export function draw(seed: number, place: number, nth: number): number {
  let hash = Math.imul(seed ^ Math.imul(place + 0x9e37, 0x85eb_ca6b), 0xc2b2_ae35) ^ Math.imul(nth + 1, 0x27d4_eb2f);
  hash = Math.imul(hash ^ (hash >>> 16), 0x85eb_ca6b);
  hash = Math.imul(hash ^ (hash >>> 13), 0xc2b2_ae35);
  hash = Math.imul(hash ^ (hash >>> 16), 0x7feb_352d);
  return ((hash ^ (hash >>> 15)) >>> 0) / 4_294_967_296;
}
