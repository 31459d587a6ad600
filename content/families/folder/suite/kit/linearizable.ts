/** Linearizability as a rule (Herlihy and Wing 1990), whose sentence names only the requests that no order explains. */
import { counted } from '#contract/text/counted.ts';
import { checkLinearizability, type Operation as Interval } from '#grader/check/linearizability.ts';
import type { Model, Operation, Reply, Request, Rule, Sentence } from '../../kit.d.ts';
import { callOf, operationOf, say } from './say.ts';
import { keyText } from './values.ts';

/** The latest requests of a larger core are enough to start from. */
const namedMax = 6;

/** The kit sets `isRough` for each question, and collects the `steps`. */
export const searching = { isRough: false, steps: 0 };

const onSteps = (steps: number): void => void (searching.steps += steps);

export function linearizable<State>(model: Model<State>): Rule {
  const checked = { initial: model.initial, step: (state: State, request: Operation) => stepOf(model, state, request) };
  return ({ requests }) => {
    const groups = model.key ? Map.groupBy(requests, (request) => keyText(model.key!(request))).values() : [requests];
    for (const group of groups) {
      const result = checkLinearizability(checked, group.map(asInterval), { isRough: searching.isRough, onSteps });
      if (result.kind === 'broken') return unexplained(result.core.map((index) => group[index]!.reply!));
    }
    return undefined;
  };
}

const asInterval = (request: Request): Interval<Operation> => ({
  input: operationOf(request),
  calledAt: request.order,
  returned: request.reply && { at: request.reply.order, output: request.reply.value },
});

/** A model that forgets a reply would otherwise fail every learner. */
function stepOf<State>(model: Model<State>, state: State, request: Operation): [State, unknown] {
  const result = model.step(state, request);
  if (Array.isArray(result) && result[0] !== undefined && result[1] !== undefined) return result;
  throw new TypeError(
    `For ${callOf(request)}, the model’s step must return [next state, reply], with neither undefined`,
  );
}

function unexplained(core: readonly Reply[]): Sentence {
  const replies = core.toSorted((one, other) => one.order - other.order);
  if (replies.length === 1) return say`No order of the requests explains this reply. ${told(replies[0]!)}`;
  const more = replies.length > namedMax ? `, with ${counted(replies.length - namedMax, 'earlier one')}` : '';
  return replies
    .slice(-namedMax)
    .reduce(
      (sentence, reply) => say`${sentence} ${told(reply)}`,
      say`No order of the requests explains these replies${more}.`,
    );
}

function told(reply: Reply): Sentence {
  const { request, node, value } = reply;
  return say`Node ${node} got ${callOf(operationOf(request))} ${request}, and answered ${JSON.stringify(value)} ${reply}.`;
}
