package repair_test

import _ "highwater/tests/support/fixedseed"
