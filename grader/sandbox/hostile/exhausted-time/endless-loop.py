# The parent process kills it.
while True:
    pass
