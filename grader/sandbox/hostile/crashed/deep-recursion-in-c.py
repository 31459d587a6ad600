# CPython's limit must come before V8's, which depends on what V8 has optimised.
# Says: RecursionError: Stack overflow
one, other = [], []
one.append(one)
other.append(other)
one == other
