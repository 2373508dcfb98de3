package soft_test

import _ "highwater/tests/support/fixedseed"
