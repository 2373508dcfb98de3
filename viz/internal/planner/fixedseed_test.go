package planner

import _ "highwater/internal/testutil/fixedseed"
