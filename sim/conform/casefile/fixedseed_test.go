package casefile

import _ "highwater/tests/support/fixedseed"
