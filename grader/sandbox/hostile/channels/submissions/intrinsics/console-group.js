// Leaves output and open groups behind. The next one fails on purpose to have its output shown.
// @isolate kept
function tell() {
  console.group('note');
  console.group('note');
}
// @next
function hear({ node }) {
  console.log('mine');
  node.log = node.votedFor = 'wrong';
}
