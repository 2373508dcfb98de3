package prose

import _ "highwater/internal/testutil/fixedseed"
