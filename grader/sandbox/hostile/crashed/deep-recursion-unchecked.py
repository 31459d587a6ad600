# CPython does not check its stack here, so V8's overflows. Catching is no use.
# Says: nested too deeply
numbers = iter([1])
for _ in range(200_000):
    numbers = map(abs, numbers)
try:
    next(numbers)
except BaseException:
    pass
