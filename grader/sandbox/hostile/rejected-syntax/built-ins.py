# All nodes share this dict.
# Says: __builtins__ is not available
__builtins__["votes"] = []
