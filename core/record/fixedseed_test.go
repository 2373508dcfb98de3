package record

import _ "highwater/internal/testutil/fixedseed"
