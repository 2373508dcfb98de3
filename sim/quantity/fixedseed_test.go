package quantity

import _ "highwater/tests/support/fixedseed"
