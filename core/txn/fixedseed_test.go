package txn

import _ "highwater/internal/testutil/fixedseed"
