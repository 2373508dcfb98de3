package casefile

import _ "highwater/internal/testutil/fixedseed"
