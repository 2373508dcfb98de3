package compare_test

import _ "highwater/tests/support/fixedseed"
