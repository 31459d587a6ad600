/** Derives the signatures in Python from api.pyi. The learner defines each name that its `__all__` leaves out. */
import { indented, type Lines, spaced, textOf } from '../../families/folder/contracts/layout.ts';
import { pythonModuleOf } from '../../kata-definition/kata.ts';
import { type Declared, usedIn } from './declared.ts';

/** Only comments name this header, and an attempt from memory shows none. */
const paymentsBody = ['key = request.headers.get("idempotency-key")', '', 'raise NotImplementedError'];

export function pythonSignatures({ slug, contract, isAsked }: Declared): string {
  const exported = /^__all__ = \[([^\]]*)/m.exec(contract)![1]!.match(/\w+/g)!;
  const statements = contract.split(/^(?=[\w@])/m).filter((statement) => {
    const name = /^(?:class |(?:async )?def |(?=\w+:))(\w+)/.exec(statement)?.[1];
    return name !== undefined && !exported.includes(name) && isAsked(name);
  });
  const code = statements.map((statement): Lines => {
    if (statement.startsWith('class ')) return [writeClass(statement, contract), ''];
    const [, name, type] = /^(\w+): (.*)/.exec(statement) ?? [];
    if (name) return type === 'str' ? `${name} = ""` : `${name}: ${type} = ${initialValue(type!, contract)}`;
    return [writeFunction(statement, slug === 'idempotent-payments' ? paymentsBody : ['return Response(503)']), ''];
  });
  const text = textOf(spaced(...code)).trimEnd();
  return textOf(`from ${pythonModuleOf(slug)} import ${usedIn(text, exported).join(', ')}`, '', '', text);
}

function initialValue(type: string, contract: string): string {
  if (type.startsWith('list[')) return '[]';
  if (type.endsWith(' | None')) return 'None';
  return type === 'int' ? '0' : new RegExp(`^${type}: TypeAlias = Literal\\[("\\w+")`, 'm').exec(contract)![1]!;
}

/** A constructor that gets the environment sets the fields. Otherwise the class only declares them. */
function writeClass(statement: string, contract: string): Lines {
  const [head, ...members] = statement.split(/^ {4}(?=\w)/m);
  const fields = members.flatMap((member) => /^\w+: .*/.exec(member)?.[0] ?? []);
  const setsFields = statement.includes('environment: Environment') && fields.length > 0;
  const assignments = fields.map((field) =>
    field.startsWith('id:')
      ? 'self.id = environment.id'
      : `self.${field} = ${initialValue(field.split(': ')[1]!, contract)}`,
  );
  const methods = members
    .filter((member) => member.includes('def '))
    .map((method) => {
      if (setsFields && method.includes('__init__')) return writeFunction(method, assignments);
      return writeFunction(method, [method.includes('-> None') ? 'pass' : 'raise NotImplementedError']);
    });
  return [head!.trimEnd(), indented('    ', spaced(!setsFields && fields, ...methods))];
}

const writeFunction = (stub: string, body: string[]): Lines => [
  stub.slice(0, stub.lastIndexOf(' ...')),
  indented('    ', body),
];
