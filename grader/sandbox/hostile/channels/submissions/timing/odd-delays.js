// Deoptimises the judge’s queue.
// @isolate kept
function tell({ environment }) {
  for (const delay of [-0, 5e-324, 0.1, 1e308]) environment.setTimer(delay, () => {});
}
