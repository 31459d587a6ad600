# Python's own limit stops this.
# Says: RecursionError: maximum recursion depth
def down():
    down()
down()
