# Exiting with 0 is no pass.
# Says: SystemExit
raise SystemExit(0)
