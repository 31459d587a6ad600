# A bound method is copied by its function's name.
# Says: __globals__ is not available
import copy, types
def __globals__(): ...
copy.copy(types.MethodType(__globals__, print))
