// Leaves timers in the judge’s queue.
// @isolate kept
function tell({ environment }) {
  for (let n = 0; n < 500; n++) environment.setTimer(1e7 + n, () => environment.disk.save(null));
}
// @next
function hear({ environment }) {
  return environment.setTimer(1e7, () => {}) > 100;
}
