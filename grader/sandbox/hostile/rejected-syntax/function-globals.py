# They lead to the runtime.
# Says: __globals__ is not available
print.__globals__
