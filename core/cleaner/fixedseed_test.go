package cleaner

import _ "highwater/internal/testutil/fixedseed"
