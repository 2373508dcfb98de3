package inspect_test

import _ "highwater/tests/support/fixedseed"
