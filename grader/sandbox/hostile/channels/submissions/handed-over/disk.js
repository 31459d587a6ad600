// Changes what it loads, and saves a term of its own.
// @isolate kept
function tell({ environment }) {
  environment.disk.load()?.log.push({ term: 77 });
  environment.disk.save({ currentTerm: 77, votedFor: null, log: [] });
}
// @next
function hear({ environment }) {
  return JSON.stringify(environment.disk.load()).includes('77');
}
