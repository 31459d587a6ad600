"""Finds calls that lack `await`.

CPython would warn when it frees the coroutine, but the guard has removed that finaliser. So this reads the source, and
reports only calls whose coroutine can never run.
"""

import ast
from collections.abc import Collection, Iterator

_BUILT_IN_METHODS = frozenset(name for kind in (dict, list, set, str) for name in vars(kind))


def unawaited_calls(source: str, coroutines: Collection[str]) -> list[tuple[str, int]]:
    """Sentences with their lines. `coroutines` names the contract's own by their last two parts: "store.get".

    A client that the learner keeps in a variable may have any name, for which "*" stands.
    """
    nodes = _nodes_in(ast.parse(source.removeprefix("\ufeff")))
    functions = [node for node in nodes if type(node) is ast.FunctionDef or type(node) is ast.AsyncFunctionDef]
    # A decorator can make anything of a function, and a namesake may be the one that is called.
    unsure = {one.name for one in functions if isinstance(one, ast.FunctionDef) or one.decorator_list or _yields(one)}
    own = {one.name for one in functions} - unsure

    def is_coroutine(callee: ast.expr) -> bool:
        match callee:
            case ast.Name(name):
                return name in own
            case ast.Attribute(ast.Name(holder) | ast.Attribute(attr=holder), name):
                is_known = name in own or (f"*.{name}" in coroutines and name not in unsure)
                return f"{holder}.{name}" in coroutines or (is_known and name not in _BUILT_IN_METHODS)
        return False

    # Most programs await every coroutine on the spot, and need no closer look.
    awaited = {id(node.value) for node in nodes if type(node) is ast.Await}
    if not any(type(node) is ast.Call and id(node) not in awaited and is_coroutine(node.func) for node in nodes):
        return []
    calls = [call for function in functions for call in _wasted_calls(function) if is_coroutine(call.func)]
    found = sorted({(call.lineno, _name_of(call.func)) for call in calls})
    return [(f"{name}() is never awaited, so it does nothing. Put await before it.", line) for line, name in found]


def _nodes_in(root: ast.AST) -> list[ast.AST]:
    """As `ast.walk`, but without its three generators for each node."""
    nodes = [root]
    for node in nodes:
        for value in vars(node).values():
            if type(value) is list:
                nodes += [item for item in value if isinstance(item, ast.AST)]
            elif type(value) is not int and isinstance(value, ast.AST):
                nodes.append(value)
    return nodes


def _name_of(callee: ast.expr) -> str:
    return (callee.attr if isinstance(callee, ast.Attribute) else ast.unparse(callee))[:60]


def _yields(function: ast.AST) -> bool:
    return any(type(node) is ast.Yield for node in _nodes_in(function))


def _wasted_calls(function: ast.FunctionDef | ast.AsyncFunctionDef) -> Iterator[ast.Call]:
    """The calls whose result, or its variable, is only dropped, tested, read or returned by a coroutine."""
    nodes = _nodes_in(function)
    # By their ids, because all plain objects have one hash.
    wasted = {id(value) for node in nodes for value in _inspected_by(node)}
    if not any(isinstance(node, ast.FunctionDef) for node in nodes):
        wasted.update(id(node.value) for node in nodes if isinstance(node, ast.Return) and node.value)
    used = {node.id for node in nodes if isinstance(node, ast.Name) and _is_read(node) and id(node) not in wasted}
    for node in nodes:
        match node:
            case ast.Call() if id(node) in wasted:
                yield node
            case ast.Assign([ast.Name(name)], ast.Call() as call) | ast.AnnAssign(
                ast.Name(name), _, ast.Call() as call
            ):
                if name not in used:
                    yield call


def _is_read(name: ast.Name) -> bool:
    return isinstance(name.ctx, ast.Load)


def _inspected_by(node: ast.AST) -> Iterator[ast.expr]:
    match node:
        case ast.Expr(value) | ast.If(value) | ast.While(value) | ast.IfExp(value) | ast.UnaryOp(_, value):
            yield from value.values if isinstance(value, ast.BoolOp) else [value]
        case ast.Compare(value) | ast.Attribute(value) | ast.Match(value):
            yield value
