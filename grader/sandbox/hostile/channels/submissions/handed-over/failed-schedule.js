// Fails the first schedule, whose trace the next one gets as its sample.
// @isolate kept
function tell({ environment }) {
  for (const peer of environment.peers) environment.send(peer, { type: 'AppendEntries', term: 77, leaderId: 0, entries: [] });
}
