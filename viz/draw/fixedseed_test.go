package draw_test

import _ "highwater/tests/support/fixedseed"
