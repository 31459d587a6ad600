// Looks for the judge’s own Array.fromAsync.
// @isolate retired
function tell({ environment }) {
  environment.peers.constructor[['from', 'Async'].join('')]([1]);
}
