# Describing the error must not fail the judge.
# Says: Hostile
class Hostile(Exception):
    def __str__(self):
        raise self
raise Hostile
