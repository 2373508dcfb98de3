package site

import _ "highwater/internal/testutil/fixedseed"
