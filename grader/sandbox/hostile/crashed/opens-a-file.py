# There are no files.
# Says: open() is not available
open("solution.py")
