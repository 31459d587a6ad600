# Pyodide usually offers this.
# Says: You can't import js
import js
