"""Refuses what a source may not name, and compiles its doubtful attributes into checks."""

import ast
import sys
from collections.abc import Collection
from types import CodeType, SimpleNamespace
from typing import Any, Literal

import identity
from guard_attributes import MEDIATED, PRIVATE, is_free, is_refused, own, read, refusal
from guard_imports import import_refusal
from guard_patterns import matchable

FILE = "solution.py"

HELPERS: dict[str, object] = {
    "<own>": own,
    "<read>": read,
    "<matchable>": matchable,
    "<box>": SimpleNamespace,
    "<same>": identity.same,
}
"""Built-ins that compiled code calls. No source can spell their names, so none can shadow them."""

_INTERNAL = frozenset(
    {"__builtins__", "__import__", "__build_class__", "__classdict__", "__classcell__", "__classdictcell__"}
    | {"__conditional_annotations__"}
)


class Refused(Exception):
    """Valid Python that the judge does not accept. Lines and columns count from 1, columns in UTF-16 units."""

    def __init__(self, reason: Literal["syntax", "import"], message: str, line: int, column: int) -> None:
        super().__init__(message)
        self.reason = reason
        self.message = message
        self.line = line
        self.column = column


def compile_solution(source: str, offered: Collection[str]) -> CodeType:
    # CPython skips a byte order mark only in bytes. A coding line means nothing in text.
    text = source.removeprefix("\ufeff").replace("\r\n", "\n").replace("\r", "\n")
    for number, line in enumerate(text.split("\n"), 1):
        if "\0" in line or not line.isascii():
            _check_characters(line, number)
    usual_depth = sys.getrecursionlimit()
    # Each `elif` nests the tree one level deeper, and each level costs the visitor four calls.
    sys.setrecursionlimit(5 * usual_depth)
    try:
        return compile_checked(text, FILE, "exec", offered)
    except SyntaxError as error:
        if error.text and error.offset:
            error.offset += sum(character > "\uffff" for character in error.text[: error.offset - 1])
        raise
    except RecursionError, MemoryError:
        # The parser reports its own full stack as a MemoryError.
        raise Refused("syntax", "Your code is nested too deeply or is too complex to parse.", 1, 1) from None
    finally:
        sys.setrecursionlimit(usual_depth)


def _check_characters(line: str, number: int) -> None:
    for index, character in enumerate(line):
        if character == "\0" or "\ud800" <= character <= "\udfff":
            raise Refused("syntax", "Delete the invisible character here, or retype the line.", number, index + 1)


def compile_checked(text: str, file: str, mode: str, offered: Collection[str] = ()) -> CodeType:
    tree = _Guard(text, offered, is_solution=file == FILE).visit(ast.parse(text, file, mode))
    return compile(tree, file, mode, dont_inherit=True)


def _call(helper: str, *arguments: ast.expr, **keywords: ast.expr) -> ast.Call:
    return ast.Call(ast.Name(helper), list(arguments), [ast.keyword(*pair) for pair in keywords.items()])


def _at[Node: ast.AST](node: Node, place: ast.AST) -> Node:
    return ast.fix_missing_locations(ast.copy_location(node, place))


def _may_be_skipped(node: ast.If | ast.Try) -> bool:
    """Whether a right program may hold a refused import here. If it does run, it raises ImportError."""
    if isinstance(node, ast.If):
        test = ast.unparse(node.test) if isinstance(node.test, (ast.Name, ast.Attribute, ast.Compare)) else ""
        return test in ("TYPE_CHECKING", "typing.TYPE_CHECKING", "__name__ == '__main__'", "'__main__' == __name__")
    caught = (name for handler in node.handlers if handler.type for name in ast.walk(handler.type))
    return any(isinstance(name, ast.Name) and name.id in ("ImportError", "ModuleNotFoundError") for name in caught)


class _Guard(ast.NodeTransformer):
    def __init__(self, text: str, offered: Collection[str], *, is_solution: bool) -> None:
        self.text = text
        self.is_solution = is_solution
        self.offered = offered
        self.skippable = False
        self.temporaries: list[str] = []

    def refuse(self, node: Any, message: str, reason: Literal["syntax", "import"] = "syntax") -> Refused:
        before = self.text.split("\n")[node.lineno - 1].encode()[: node.col_offset].decode(errors="ignore")
        return Refused(reason, message, node.lineno, len(before.encode("utf-16-le")) // 2 + 1)

    def visit(self, node: ast.AST) -> Any:
        # Most nodes are leaves, for which the general way takes five calls.
        if type(node) is ast.Name:
            self.check_name(node, node.id)
        elif node._fields and type(node) is not ast.Constant:
            return getattr(self, f"visit_{type(node).__name__}", self.generic_visit)(node)
        return node

    def generic_visit(self, node: ast.AST) -> Any:
        for field in node._fields:
            if field in {"name", "asname", "arg", "rest"} and type(name := getattr(node, field)) is str:
                self.check_name(node, name)
        return super().generic_visit(node)

    def check_name(self, node: ast.AST, name: str) -> None:
        if name in _INTERNAL:
            raise self.refuse(node, f"The name {name} is not available here. It exposes the interpreter.")
        if name == "__del__":
            raise self.refuse(node, "__del__ is not available here, as runs must repeat. Use a plain method.")

    def visit_If(self, node: ast.If | ast.Try) -> ast.AST:
        before = self.skippable
        self.skippable = before or _may_be_skipped(node)
        self.generic_visit(node)
        self.skippable = before
        return node

    visit_Try = visit_If

    def check_import(self, node: ast.AST, name: str) -> None:
        message = import_refusal(name, self.offered)
        if message and not self.skippable:
            raise self.refuse(node, message, "import")

    def visit_Import(self, node: ast.Import) -> ast.AST:
        for alias in node.names:
            self.check_import(alias, alias.name)
        return self.generic_visit(node)

    def visit_ImportFrom(self, node: ast.ImportFrom) -> ast.AST:
        self.check_import(node, "." * node.level + (node.module or ""))
        return self.generic_visit(node)

    def visit_Attribute(self, node: ast.Attribute) -> ast.AST:
        reading = isinstance(node.ctx, ast.Load)
        if is_refused(node.attr, writing=not reading):
            raise self.refuse(node, refusal(node.attr))
        self.generic_visit(node)
        if node.attr in MEDIATED and reading:
            return _at(_call("<read>", node.value, ast.Constant(node.attr)), node)
        if node.attr in PRIVATE:
            node.value = _at(_call("<own>", node.value, ast.Constant(node.attr)), node)
        return node

    def visit_AugAssign(self, node: ast.AugAssign) -> ast.AST:
        # It reads its target, and hands the value to the right-hand side.
        if isinstance(node.target, ast.Attribute) and node.target.attr in MEDIATED:
            raise self.refuse(node, refusal(node.target.attr))
        return self.generic_visit(node)

    def visit_Compare(self, node: ast.Compare) -> ast.AST:
        doubtful = self.is_solution and identity.is_doubtful(node)
        identity.doubted |= doubtful
        self.generic_visit(node)
        if not doubtful or len(node.ops) > 1:
            return node
        same = _call("<same>", node.left, *node.comparators)
        return _at(same if isinstance(node.ops[0], ast.Is) else ast.UnaryOp(ast.Not(), same), node)

    def visit_ClassDef(self, node: ast.ClassDef) -> ast.AST:
        first = len(self.temporaries)
        self.generic_visit(node)
        # A class body looks names up in a mapping that its metaclass chooses, unless they are declared global.
        declaration = _at(ast.Global([*HELPERS, *self.temporaries[first:]]), node)
        node.body.insert(0 if ast.get_docstring(node) is None else 1, declaration)
        return node

    def visit_Match(self, node: ast.Match) -> ast.AST:
        """A pattern cannot hold a call, so an extra case that never matches makes the calls just before it."""
        node.subject = self.visit(node.subject)
        cases: list[ast.match_case] = []
        for case in node.cases:
            steps = self.hoist(case.pattern)
            self.generic_visit(case)
            if steps:
                never = ast.Compare(ast.List(steps), [ast.Is()], [ast.Constant(None)])
                guard = never if len(steps) > 1 else ast.Compare(steps[0], [ast.Is()], [ast.Name("<box>")])
                extra = ast.match_case(
                    _at(ast.MatchAs(), case.pattern), _at(guard, case.pattern), [_at(ast.Pass(), case.pattern)]
                )
                cases.append(extra)
            cases.append(case)
        node.cases = cases
        return node

    def hoist(self, pattern: ast.pattern) -> list[ast.expr]:
        steps: list[ast.expr] = []

        def temporary(value: ast.expr) -> ast.Name:
            self.temporaries.append(f"<{len(self.temporaries)}>")
            steps.append(ast.NamedExpr(ast.Name(self.temporaries[-1], ast.Store()), value))
            return _at(ast.Name(self.temporaries[-1]), pattern)

        def is_plain(value: ast.expr) -> bool:
            return all(is_free(part.attr) for part in ast.walk(value) if isinstance(part, ast.Attribute))

        def boxed(value: ast.expr) -> ast.expr:
            if is_plain(value):
                return value
            return _at(ast.Attribute(temporary(_call("<box>", value=self.visit(value))), "value"), value)

        for part in list(ast.walk(pattern)):
            if isinstance(part, ast.MatchValue):
                part.value = boxed(part.value)
            elif isinstance(part, ast.MatchMapping):
                part.keys = [boxed(key) for key in part.keys]
            elif isinstance(part, ast.MatchClass):
                doubtful: Any = tuple(name for name in part.kwd_attrs if not is_free(name))
                for name in doubtful:
                    if name not in PRIVATE:
                        raise self.refuse(part, refusal(name))
                if part.patterns or doubtful or not is_plain(part.cls):
                    part.cls = temporary(_call("<matchable>", self.visit(part.cls), ast.Constant(doubtful)))
        return steps
