package cleaner

import _ "highwater/tests/support/fixedseed"
