// Gets a promise from a name that is put together at run time.
// @isolate retired
function tell() {
  Array[['from', 'Async'].join('')]([1]).then(() => {});
}
