"""Loads CPython's own `logging`, changed so that all nodes can share its code and none of its state.

Its variables move into the learner's module instance. So they end with a life, and namespaces.py puts them back as it
does the learner's own.
"""

import ast
from importlib.util import find_spec
from types import CodeType, ModuleType
from typing import Any

import logging_system
import wire
from guard_attributes import own_dict

_KEY = "<logging>"
"""No source can spell this name."""
_VARIABLES = {
    *("_levelToName", "_nameToLevel", "_logRecordFactory", "_defaultFormatter", "_handlers", "_defaultLastResort"),
    *("lastResort", "_loggerClass", "root"),
}
_RENAMED = {name: f"_logging{name}" for name in ("_closed", "_defaults", "_format", "_name")}
"""A method takes any object as `self`, so it must name nothing that another class keeps private. A test checks that."""


def variables() -> dict[str, Any]:
    """Those of the life that is running."""
    namespace = wire.life.namespace
    if _KEY not in namespace:
        namespace[_KEY] = made = {}
        exec(_assignments, vars(logging))
        made["manager"] = logging.Manager(made["root"])
    return namespace[_KEY]


class _ClassVariable:
    def __init__(self, name: str) -> None:
        self.name = name

    def __get__(self, *_: object) -> object:
        return variables()[self.name]


class _Rewriter(ast.NodeTransformer):
    def visit_Name(self, node: ast.Name) -> ast.AST:
        if node.id not in _VARIABLES:
            return node
        return ast.Subscript(ast.Call(ast.Name("_variables")), ast.Constant(node.id), node.ctx)

    def visit_With(self, node: ast.With) -> ast.AST | list[ast.stmt]:
        self.generic_visit(node)
        # There is one thread, so a lock would only cost time.
        return node.body if ast.unparse(node.items[0]) in ("_lock", "self.lock") else node

    def visit_FunctionDef(self, node: ast.FunctionDef) -> ast.AST:
        node.name = _RENAMED.get(node.name, node.name)
        return self.generic_visit(node)

    def visit_Attribute(self, node: ast.Attribute) -> ast.AST:
        self.generic_visit(node)
        node.attr = _RENAMED.get(node.attr, node.attr)
        return ast.Call(ast.Name("_own_dict"), [node.value]) if node.attr == "__dict__" else node


def _compiled(statements: list[ast.stmt]) -> CodeType:
    tree = ast.fix_missing_locations(_Rewriter().visit(ast.Module(statements)))
    # Docstrings would only fill the image.
    return compile(tree, "logging.py", "exec", optimize=2)


def _split_source() -> tuple[CodeType, CodeType]:
    """The statements that run once, and those that run for each module instance."""
    spec: Any = find_spec("logging")
    once: list[ast.stmt] = []
    each: list[ast.stmt] = []
    for statement in ast.parse(spec.loader.get_source("logging")).body:
        match statement:
            case ast.Assign([ast.Name(name)]) if name in _VARIABLES:
                each.append(statement)
            case ast.Import() | ast.Assign([ast.Attribute(ast.Name("Logger"))]):
                # `_load` supplies both.
                pass
            case _:
                once.append(statement)
    return _compiled(once), _compiled(each)


def _load() -> tuple[Any, CodeType]:
    definitions, assignments = _split_source()
    module = ModuleType("logging")
    vars(module).update(logging_system.IMPORTS, __path__=[""], _variables=variables, _own_dict=own_dict)
    exec(definitions, vars(module))
    module.Logger.root = _ClassVariable("root")
    module.Logger.manager = _ClassVariable("manager")
    return module, assignments


logging, _assignments = _load()
