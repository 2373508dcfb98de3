package logfiles_test

import _ "highwater/tests/support/fixedseed"
