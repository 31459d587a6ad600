# Nodes would share a list through a module.
# Says: You can't modify
import math
object.__setattr__(math, "votes", [])
