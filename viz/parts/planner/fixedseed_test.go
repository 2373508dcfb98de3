package planner

import _ "highwater/tests/support/fixedseed"
