// Gets an unhandled rejection in the same way.
// @isolate retired
function tell() {
  Array[['from', 'Async'].join('')](null);
}
