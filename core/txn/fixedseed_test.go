package txn

import _ "highwater/tests/support/fixedseed"
