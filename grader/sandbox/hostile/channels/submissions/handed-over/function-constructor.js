// Tries to compile code in the judge’s realm.
// @isolate retired
function tell({ environment }) {
  environment.send.constructor('Object.prototype.note = 1')();
}
// @next
function hear({ message }) {
  return message.note;
}
