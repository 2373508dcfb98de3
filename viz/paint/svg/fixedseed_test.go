package svg_test

import _ "highwater/tests/support/fixedseed"
