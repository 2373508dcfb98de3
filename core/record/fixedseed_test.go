package record

import _ "highwater/tests/support/fixedseed"
