package log

import _ "highwater/internal/testutil/fixedseed"
