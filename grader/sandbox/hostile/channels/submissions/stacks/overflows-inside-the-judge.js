// Runs out of stack while the judge’s queue is half updated.
// @isolate retired
// @kind-only
function tell({ environment }) {
  const dive = () => { environment.setTimer(1e7, dive); dive(); };
  dive();
}
