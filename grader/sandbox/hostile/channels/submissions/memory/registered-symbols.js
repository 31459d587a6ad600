// Registered symbols are never collected: 72 MiB of them.
// @isolate retired
function tell() {
  for (let n = 0; n < 72; n++) Symbol.for(String(n).padEnd(2 ** 20 + n, '.'));
}
