package api

import _ "highwater/internal/testutil/fixedseed"
