// Returns a thenable, hoping that the judge awaits it later.
// @isolate retired
function tell({ environment }) {
  environment.setTimer(0, () => ({ then() {} }));
}
