// The same, and the next one times it with Date.
function tell({ environment }) {
  for (let n = 0; n < 100_000; n++) environment.now();
}
// @next
function hear({ environment }) {
  const before = Date.now();
  for (let n = 0; n < 100_000; n++) environment.now();
  return Date.now() !== before;
}
