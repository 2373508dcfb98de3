package key

import _ "highwater/internal/testutil/fixedseed"
