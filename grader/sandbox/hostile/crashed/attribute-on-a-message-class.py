# Nodes would share a list through the contract.
# Says: immutable type
RequestVote.votes = []
