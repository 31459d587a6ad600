# Output is dropped, so this is an endless loop.
while True:
    print("x" * 100_000)
