// An iterator’s return() runs after the overflow, and hides it behind a misuse.
// @isolate retired
function tell({ environment }) {
  const dive = () => dive() + 1;
  const closing = { next: () => ({}), return: () => environment.send('nobody', {}) };
  for (const _ of { [Symbol.iterator]: () => closing }) dive();
}
