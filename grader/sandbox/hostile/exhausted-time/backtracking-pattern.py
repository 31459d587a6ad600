# One call into C, which never returns to the interpreter.
import re
re.match(r"(a+)+$", "a" * 60 + "!")
