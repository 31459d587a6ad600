/** Shows text that another server chose, such as its issuer, in printable ASCII. */
export const printable = (text: string, lengthMax: number): string =>
  text.slice(0, lengthMax).replaceAll(/[^ -~]/g, '?') + (text.length > lengthMax ? '…' : '');
