package soft_test

import _ "highwater/internal/testutil/fixedseed"
