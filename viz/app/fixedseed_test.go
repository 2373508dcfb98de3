package app

import _ "highwater/internal/testutil/fixedseed"
