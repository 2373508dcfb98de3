package timestrip

import _ "highwater/internal/testutil/fixedseed"
