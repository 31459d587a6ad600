// Directed schedules hold the same messages for everybody.
// @isolate kept
function tell({ message }) {
  message.note = 1;
}
// @next
function hear({ message }) {
  return message.note;
}
