# The heap has a cap.
hoard = []
while True:
    hoard.append(bytes(1_000_000))
