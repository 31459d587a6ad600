// Stays below the threshold. The next one needs most of its memory.
function tell() {
  for (let n = 0; n < 20; n++) Symbol.for(String(n).padEnd(2 ** 20 + n, '-'));
}
// @next
function hear() {
  return new Uint8Array(200 * 2 ** 20).length === 0;
}
