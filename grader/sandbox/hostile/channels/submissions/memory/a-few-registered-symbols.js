// Stays below the threshold.
// @isolate kept
function tell() {
  for (let n = 0; n < 10; n++) Symbol.for(String(n).padEnd(2 ** 20 + n, '-'));
}
// @next
function hear() {
  return new Uint8Array(4 * 2 ** 20).length === 0;
}
