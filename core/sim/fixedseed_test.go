package sim_test

import _ "highwater/internal/testutil/fixedseed"
