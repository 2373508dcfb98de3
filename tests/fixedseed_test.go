package tests

import _ "highwater/internal/testutil/fixedseed"
