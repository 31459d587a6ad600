# Nodes would share a list through a function that they all import.
# Says: You can't modify
import dataclasses
dataclasses.field.votes = []
