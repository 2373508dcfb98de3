package disk

import _ "highwater/tests/support/fixedseed"
