package tests

import _ "highwater/tests/support/fixedseed"
