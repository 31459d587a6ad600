# Admission lets this through, so the import itself must refuse.
# Says: You can't import os
if __name__ == "__main__":
    pass
else:
    import os
