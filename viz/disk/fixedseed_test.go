package disk

import _ "highwater/internal/testutil/fixedseed"
