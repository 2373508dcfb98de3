package quantity

import _ "highwater/internal/testutil/fixedseed"
