package font_test

import _ "highwater/tests/support/fixedseed"
