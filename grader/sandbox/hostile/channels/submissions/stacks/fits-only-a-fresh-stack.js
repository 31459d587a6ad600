// Recurses deeper than a warm isolate allows, and must pass all the same.
// @isolate retired
function tell() {
  const dive = (n) => (n === 0 ? 0 : dive(n - 1) + 1);
  dive(40_000);
}
