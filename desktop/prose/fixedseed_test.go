package prose

import _ "highwater/tests/support/fixedseed"
