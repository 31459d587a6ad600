# Python normalises the full-width letter.
# Says: __globals__ is not available
print.__ｇlobals__
