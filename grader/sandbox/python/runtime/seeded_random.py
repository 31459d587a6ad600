"""The `random` module as a learner sees it: each life has a generator of its own, seeded by the judge."""

import random
from collections.abc import Callable
from types import ModuleType
from typing import Any

import wire

refusal: str | None = None
"""Why no generator may give a number just now. A driver sets it while the kata supplies the randomness."""


def _generator() -> random.Random:
    life = wire.life
    if life.generator is None:
        life.generator = Random(life.seed)
    return life.generator


class Random(random.Random):
    """Without a seed it draws one from the life's generator, so that two nodes do not get the same numbers."""

    def seed(self, a: Any = None, version: int = 2) -> None:
        super().seed(random.Random.getrandbits(_generator(), 64) if a is None else a, version)

    # Every other method draws through these two.
    def random(self) -> float:
        if refusal:
            raise RuntimeError(refusal)
        return super().random()

    def getrandbits(self, k: int, /) -> int:
        if refusal:
            raise RuntimeError(refusal)
        return super().getrandbits(k)


class SystemRandom(Random):
    pass


def _delegate(name: str) -> Callable[..., Any]:
    def function(*arguments: Any, **keywords: Any) -> Any:
        return getattr(_generator(), name)(*arguments, **keywords)

    function.__name__ = function.__qualname__ = name
    return function


def module() -> ModuleType:
    made = ModuleType("random")
    vars(made).update({name: _delegate(name) for name in random.__all__}, Random=Random, SystemRandom=SystemRandom)
    return made
