# Text must not become code.
# Says: eval() is not available
eval("().__class__")
