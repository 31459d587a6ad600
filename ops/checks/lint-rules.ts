/** The lint rules that Oxlint lacks. oxlint.config.ts says where they apply. */

interface Context {
  report(problem: { node: unknown; message: string }): void;
}

const seededOrder = {
  create(context: Context) {
    const refuse = (message: string) => (node: unknown) => context.report({ node, message });
    return {
      ForInStatement: refuse('Its order depends on how the object came to be: iterate over a list.'),
      AwaitExpression: refuse('The world is synchronous: a microtask is an order nobody seeded.'),
    };
  },
};

export default { meta: { name: 'dojo' }, rules: { 'seeded-order': seededOrder } };
