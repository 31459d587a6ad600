// Shows the judge a thousand shapes, so that its inline caches give up.
// @isolate kept
function tell({ environment, node }) {
  const { currentTerm, votedFor, log } = node;
  for (let n = 0; n < 1000; n++) environment.disk.save({ [`key${n}`]: n, currentTerm, votedFor, log });
}
