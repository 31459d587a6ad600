// One spreadable object slows every concat().
// @isolate retired
function tell() {
  const list = {};
  list[Symbol.isConcatSpreadable] = true;
}
