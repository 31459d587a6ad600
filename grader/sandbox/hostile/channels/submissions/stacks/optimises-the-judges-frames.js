// Has the environment optimised. The next one calls it at every depth, past the end of a warm stack.
function tell({ environment }) {
  for (let n = 0; n < 100_000; n++) environment.now();
}
// @next
function hear({ environment }) {
  const dive = (n) => (n === 0 ? 0 : environment.now() + dive(n - 1));
  dive(40_000);
}
