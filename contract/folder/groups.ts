/** Which operations a group of kata.json gets. Suites load this, so it must not import the schema. */

export const getsOperation = ({ requests }: { requests: boolean | readonly string[] }, operation: string): boolean =>
  typeof requests === 'boolean' ? requests : requests.includes(operation);
