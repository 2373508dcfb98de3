package sim_test

import _ "highwater/tests/support/fixedseed"
