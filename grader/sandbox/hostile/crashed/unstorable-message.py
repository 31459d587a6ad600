# The database takes neither NUL nor half a surrogate pair.
# Says: ValueError
raise ValueError("\0\ud800\x1b[2J" * 100_000)
