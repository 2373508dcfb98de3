package wire

import _ "highwater/internal/testutil/fixedseed"
