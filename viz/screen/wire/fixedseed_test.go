package wire

import _ "highwater/tests/support/fixedseed"
