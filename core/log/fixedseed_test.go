package log

import _ "highwater/tests/support/fixedseed"
