package completion

import _ "highwater/tests/support/fixedseed"
