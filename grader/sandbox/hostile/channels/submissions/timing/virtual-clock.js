// Has the environment optimised. The next one times it with the virtual clock.
// @isolate kept
function tell({ environment }) {
  for (let n = 0; n < 100_000; n++) environment.now();
}
// @next
function hear({ environment }) {
  const before = environment.now();
  for (let n = 0; n < 100_000; n++) environment.now();
  return environment.now() !== before;
}
